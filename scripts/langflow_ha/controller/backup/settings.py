"""Find backup settings that would not stay plain text in pgbackrest.conf, a systemd unit or a URL. Pure, standard library only.

pgBackRest's file has no quoting, so such values are refused.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

FORMS = {
    # pgBackRest and restic both ignore white space around a passphrase.
    "passphrase": (r"[ \t]*[^\s\0]([^\r\n\0]*[^\s\0])?[ \t\r\n]*", "one line of text"),
    "line": (r"[^\s\0]([^\r\n\0]*[^\s\0])?", "one line, without white space around it"),
    "name": (r"[A-Za-z0-9._-]+", "only letters, digits, dot, hyphen and underscore"),
    "url": (
        r"https?://[^\s\0/@?#]+(/[^\s\0?#]*)?",
        "a URL such as https://s3.example.org:9000, without white space, login or query",
    ),
    "directory": (
        r"""(/[^\s\x00-\x1f\x7f/%"'\\]+)+/?""",
        "an absolute path without white space, quotes, backslash, % or //",
    ),
    "shell path": (
        r"(/[\w.+@-]+)+/?",
        "an absolute path of letters, digits and the characters . + @ _ -",
    ),
}
"""Form → pattern, and what to use instead."""
SECRET = ("passphrase", "_key", "endpoint")
"""Endings of the names whose values are not shown. An endpoint may hold a login."""


def advice(form: str, value: object) -> str:
    """Return what to use instead of `value`, or "" if it has that form or is unset."""
    pattern, expected = FORMS[form]
    return "" if value in ("", None) or re.fullmatch(pattern, str(value)) else f"use {expected}"


def refusals(forms: Mapping[str, Mapping[str, object]]) -> Iterator[str]:
    """Yield a message for every unusable value in `forms`: form → variable → value."""
    for form, values in forms.items():
        for name, value in values.items():
            if fix := advice(form, value):
                shown = name if name.endswith(SECRET) else f"{name}={value!r}"
                yield f"{shown} cannot be passed to the backup tools: {fix}."
