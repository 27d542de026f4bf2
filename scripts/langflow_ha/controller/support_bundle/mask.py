"""Mask secrets, both by their known values and by pattern. Pure."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import quote, quote_plus, unquote

from langflow_ha.node.log_shipper.mask import MASK, masker

_SECRET_NAME = re.compile(
    r"^(previous_)?secret_|^vault_|root_user$|(slack|deadman|webhook)_urls?$"
    r"|^LANGFLOW_HA_PROVIDED$|shared_variables$|mcp_servers$"
    r"|(^|[_-])(pass|passwd|passphrase|secret|token|key|key_id|credentials?|headers|dsn)$|(password|apikey)$",
    re.I,
)
_URL_LOGIN = re.compile(r"://(?:[^\s:/@]*:([^\s/]+)|([^\s:/@]{16,}))@")
_DIRECTIVE = re.compile(
    r"((?:requirepass|masterauth|auth[-_]pass|insecure-password|stats auth) |(?:cipher-pass|s3-key) ?=).+"
)
_WEB_URL = re.compile(r"""(https?://[^\s/?"'<>\\]+)([^\s?"'<>\\]*)(\?(?:\\u0026|[^\s"'<>\\])+)?""")
_UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_PATH_TOKEN = re.compile(rf"(?<=/)(?!{_UUID}(?![^/]))(?=[^/]*[0-9A-Z])[\w:%=~-]{{20,}}")
"""A long part of a path with a digit or a capital. A UUID stays, because it names a flow or a run."""
_ASSIGNMENT = re.compile(r'^(\w+)=(?:"((?:[^"\\]|\\.)*)"|([^\n]*))', re.M | re.S)
_KNOWN_PROGRAMS = ("LANGFLOW_", "ETCD_", "MINIO_")
_MIN_LENGTH = 6
"""A shorter value is masked only under its name, because it also occurs in ordinary text."""


def texts(value: Any) -> Iterator[str]:
    """Yield the scalars of nested data as text."""
    if isinstance(value, Mapping | list):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from texts(item)
    else:
        yield str(value)


def _is_secret(name: str, parent: str) -> bool:
    # Operators pass credentials to flows under any name.
    foreign = parent.endswith("environment") and not name.startswith(_KNOWN_PROGRAMS)
    return foreign or bool(_SECRET_NAME.search(name))


def secrets_in(value: Any, parent: str = "") -> Iterator[str]:
    """Yield the values that have a secret's name, and the passwords of URLs."""
    if isinstance(value, Mapping):
        for name, item in value.items():
            if _is_secret(str(name), parent):
                yield from texts(item)
            yield from secrets_in(item, str(name))
    elif isinstance(value, list):
        for item in value:
            yield from secrets_in(item)
    else:
        yield from (unquote(login[1] or login[2]) for login in _URL_LOGIN.finditer(str(value)))


def environment(text: str) -> dict[str, str]:
    """Return the variables of an environment file."""
    return {
        name: bare or re.sub(r"\\(.)", r"\1", quoted)
        for name, quoted, bare in _ASSIGNMENT.findall(text)
    }


def _masked_url(url: re.Match[str]) -> str:
    """Services put keys into a URL's path, and into its query under any name."""
    return url[1] + _PATH_TOKEN.sub(MASK, url[2]) + (f"?{MASK}" if url[3] else "")


def _spellings(secret: str) -> set[str]:
    return {
        secret,
        *(line.strip() for line in secret.splitlines() if not line.startswith("-----")),
        quote(secret, safe=""),
        quote_plus(secret),
        json.dumps(secret)[1:-1],
        json.dumps(secret, ensure_ascii=False)[1:-1],
        repr(secret)[1:-1],
        base64.b64encode(secret.encode()).decode().rstrip("="),
    }


class Mask:
    """Masks text and data for one set of known secrets."""

    def __init__(self, secrets: Iterable[str]) -> None:
        forms = {f for secret in secrets if len(secret) >= _MIN_LENGTH for f in _spellings(secret)}
        # Longest first, because one secret may contain another.
        self._known = sorted((f for f in forms if len(f) >= _MIN_LENGTH), key=len, reverse=True)
        self._patterns = masker(mail=True)

    def text(self, text: str) -> str:
        for secret in self._known:
            text = text.replace(secret, MASK)
        return self._patterns(_WEB_URL.sub(_masked_url, _DIRECTIVE.sub(rf"\1{MASK}", text)))

    def data(self, value: Any, parent: str = "") -> Any:
        """Return masked data that JSON can hold."""
        if isinstance(value, Mapping):
            return {
                name: MASK if item and _is_secret(str(name), parent) else self.data(item, str(name))
                for name, item in value.items()
            }
        if isinstance(value, list | tuple):
            return [self.data(item) for item in value]
        masked = self.text(str(value))
        return value if isinstance(value, int | float | None) and masked == str(value) else masked

    def file(self, name: str, text: str) -> str:
        if not name.endswith(".env"):
            return self.text(text)
        values = self.data(environment(text), "environment")
        return "".join(f"{key}={json.dumps(value)}\n" for key, value in values.items())
