"""The models, variables and MCP servers that the site provides, as the role passes them.

A key that belongs to a URL never enters a flow. Flows get a placeholder, which only a request to that URL exchanges.
"""

import json
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import unquote, urlsplit

from langflow_ha.inside.config.sealed import unseal
from langflow_ha.inside.config.site_secrets import environment

SETTING = "LANGFLOW_HA_PROVIDED"
"""Has the MCP servers, whose sessions only a restart ends, and names the `file` that has the rest."""
PLACEHOLDER = "site-key:"
# Servers repeat some other headers in their answers, such as X-Request-ID.
KEY_HEADERS = ("authorization", "x-api-key", "api-key")

# With a model's key, other requests would reach what all users have stored at the provider: files, batches, completions.
MODEL_REQUESTS = re.compile(
    r"GET (/v1)?/models(/[\w.:@/-]+)?"
    r"|POST (/v1)?/((chat/)?completions|responses|messages(/count_tokens)?|embeddings|rerank|moderations"
    r"|audio/(speech|transcriptions|translations)|images/(generations|edits))"
)


class Provider(NamedTuple):
    """LangFlow's variables for a provider, and the address that its client uses without one."""

    url_variable: str
    key_variable: str
    default_url: str = ""


PROVIDERS = {
    "OpenAI Compatible": Provider("OPENAI_COMPATIBLE_BASE_URL", "OPENAI_COMPATIBLE_API_KEY"),
    "vLLM": Provider("VLLM_API_BASE", "VLLM_API_KEY"),
    "Ollama": Provider("OLLAMA_BASE_URL", ""),
    "OpenAI": Provider("OPENAI_BASE_URL", "OPENAI_API_KEY", "https://api.openai.com/v1"),
    "Anthropic": Provider("", "ANTHROPIC_API_KEY", "https://api.anthropic.com"),
}


def origin(url: str) -> tuple[str, str]:
    """Return a URL's scheme, and its host with any port but the default one."""
    parts = urlsplit(url)
    return parts.scheme, parts.netloc.lower().removesuffix(
        ":443" if parts.scheme == "https" else ":80"
    )


def path(url: str) -> str:
    """Return a URL's path as a server reads it, without a last slash."""
    return unquote(urlsplit(url).path).rstrip("/")


def is_below(url: str, base: str) -> bool:
    """Tell whether a URL is `base`, or leads to a path below it."""
    own, other = f"{path(base)}/", f"{path(url)}/"
    return origin(url) == origin(base) and other.startswith(own) and ".." not in other


@dataclass(frozen=True)
class Key:
    """A secret that may go only to `url` and below, in one of `headers`."""

    name: str
    value: str = field(repr=False)
    url: str
    headers: tuple[str, ...] = KEY_HEADERS
    for_model: bool = False

    def covers(self, url: str) -> bool:
        return is_below(url, self.url)

    def check(self, method: str, url: str, header: str) -> None:
        """Raise ValueError if a request must not have the key."""
        if header.lower() not in self.headers or not self.covers(url):
            raise self.refusal()
        request = f"{method} {path(url).removeprefix(path(self.url))}"
        if self.for_model and not MODEL_REQUESTS.fullmatch(request):
            raise ValueError(
                f"The site's key {self.name} works only for inference, embeddings and the list of models, because all "
                f"users share its account. Use a key of your own for {request}."
            )

    def refusal(self) -> ValueError:
        return ValueError(
            f"The site's key {self.name} works only at {self.url}, in the header "
            f"{' or '.join(self.headers)}. Use a key of your own for another address."
        )


@dataclass(frozen=True)
class Shared:
    """A variable as flows see it. A user's own variable of a name in `yields_to` hides it."""

    value: str = field(repr=False)
    secret: bool
    yields_to: tuple[str, ...]


@dataclass
class Provided:
    """`keys` are listed by their placeholders."""

    variables: dict[str, Shared] = field(default_factory=dict)
    keys: dict[str, Key] = field(default_factory=dict)
    mcp_servers: dict[str, dict[str, Any]] = field(default_factory=dict, repr=False)
    origins: set[tuple[str, str]] = field(default_factory=set)
    user_headers: list[tuple[str, str]] = field(default_factory=list)
    """Each URL that gets the user's name, with the header."""

    def opens(self, url: str) -> bool:
        """Tell whether a URL has the scheme, host and port of one that the site provides."""
        try:
            return origin(url) in self.origins
        except ValueError:
            return False

    def beside(self, own: Collection[str]) -> dict[str, Shared]:
        """Return the variables of a user whose own variables have these names."""
        found = self.variables.items()
        return {name: each for name, each in found if not any(n in own for n in each.yields_to)}

    def exchange(self, method: str, url: str, header: str, value: str) -> str:
        """Return a header's value with the key for its placeholder. Raise ValueError if the key must not go there."""
        placeholder = value.removeprefix("Bearer ")
        if not (key := self.keys.get(placeholder)):
            return value
        key.check(method, url, header)
        return value.removesuffix(placeholder) + key.value

    def _add_key(self, key: Key, yields_to: tuple[str, ...]) -> None:
        self.keys[PLACEHOLDER + key.name] = key
        self.variables[key.name] = Shared(PLACEHOLDER + key.name, secret=True, yields_to=yields_to)

    def add_model(self, entry: Mapping[str, Any]) -> None:
        # A user's own key or address replaces both of the site's, so that neither meets the other.
        provider = PROVIDERS[entry["provider"]]
        names = provider.url_variable, provider.key_variable
        if (url := entry.get("url")) and provider.url_variable:
            self.variables[provider.url_variable] = Shared(url, secret=False, yields_to=names)
        if header := entry.get("user_header"):
            self.user_headers.append((url or provider.default_url, header))
        if value := str(entry.get("api_key", "")).strip():
            key = Key(provider.key_variable, value, url or provider.default_url, for_model=True)
            self._add_key(key, names)

    def add_variable(self, entry: Mapping[str, Any]) -> None:
        name, value = entry["name"], str(entry["value"])
        if url := entry.get("url"):
            headers = (entry["header"].lower(),) if entry.get("header") else KEY_HEADERS
            self._add_key(Key(name, value.strip(), url, headers), (name,))
        else:
            self.variables[name] = Shared(value, bool(entry.get("secret")), (name,))

    def add_mcp_server(self, entry: Mapping[str, Any]) -> None:
        config = {key: value for key, value in entry.items() if key != "name"}
        for key in config.keys() & {"headers", "env"}:
            config[key] = {name: str(value).strip() for name, value in config[key].items()}
        self.mcp_servers[entry["name"]] = config


def parse(settings: Mapping[str, Any]) -> Provided:
    """Read the role's lists. Preflight has validated the entries."""
    found = Provided()
    for kind, add in (
        ("models", found.add_model),
        ("shared_variables", found.add_variable),
        ("mcp_servers", found.add_mcp_server),
    ):
        for entry in settings.get(kind, ()):
            add(entry)
            if entry.get("url"):
                found.origins.add(origin(entry["url"]))
    return found


@cache
def _at_start() -> dict[str, Any]:
    return dict(json.loads(environment.get(SETTING, "{}")))


@lru_cache(maxsize=1)
def _read(version: tuple[int, int] | None) -> Provided:
    settings = _at_start()
    if version:
        content = Path(settings["file"]).read_text("ascii")
        settings = settings | json.loads(unseal(content, environment["LANGFLOW_SECRET_KEY"]))
    return parse(settings)


def provided() -> Provided:
    """Return what this LangFlow provides now."""
    try:
        status = Path(_at_start()["file"]).stat()
    except (KeyError, FileNotFoundError):
        return _read(None)
    return _read((status.st_ino, status.st_ctime_ns))
