"""Check the models, variables and MCP servers of docs/models.md. They hold keys, so no message shows a value."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from difflib import get_close_matches
from ipaddress import ip_network
from typing import Any
from urllib.parse import urlsplit

from langflow_ha.controller.filters.egress import Destination, destination, endpoint
from langflow_ha.controller.filters.tenants import PROVIDED
from langflow_ha.controller.filters.values import as_list
from langflow_ha.controller.preflight.checks.settings import bad_url
from langflow_ha.controller.preflight.model import Problem, Site, Unreadable, listing, parse_address
from langflow_ha.inside.config.provided import PROVIDERS

Entry = Mapping[str, Any]
Finding = tuple[str, str, str]
"""A key of an entry, what is wrong with it, and the fix."""
Rule = tuple[Callable[[Any], bool], str]
"""A test of a value, and what the value must be."""


def _text(pattern: str) -> Callable[[Any], bool]:
    return lambda value: isinstance(value, str) and bool(re.fullmatch(pattern, value))


def _texts(names: Callable[[Any], bool], values: Callable[[Any], bool]) -> Callable[[Any], bool]:
    return lambda value: (
        isinstance(value, Mapping) and all(names(k) and values(v) for k, v in value.items())
    )


def _is_url(value: Any) -> bool:
    if not _text(r"[!-~]+")(value) or bad_url(value) or re.search(r"[?#@\\]|\.\.", value):
        return False
    try:
        return "*" not in endpoint(value)["host"]
    except ValueError:
        return False


# A line break at the end is dropped. A client's error would repeat any other text that fits no header.
_is_key, _is_header = _text(r"[ -~]*[!-~][ -~]*\n?"), _text(r"[A-Za-z0-9_-]+")
_is_name, _is_text = _text(r"[A-Za-z][A-Za-z0-9_]*"), _text(r"[^\x00]+")
KEY = "one line of ASCII text, in quotes if it looks like a number"
URL: Rule = (_is_url, "a URL like https://host.example.org/v1, without a login or a query")
RULES: dict[str, dict[str, Rule]] = {
    "models": {
        "provider": (_text("|".join(PROVIDERS)), f"one of {', '.join(PROVIDERS)}"),
        "url": URL,
        "api_key": (_is_key, KEY),
        "user_header": (
            _text(r"(?i)x-(?!api-key$)[a-z0-9-]+"),
            "a header like X-User, which begins with X-",
        ),
    },
    "shared_variables": {
        "name": (_is_name, "a name like CRM_KEY"),
        "value": (_is_text, "text, in quotes if it looks like a number or a boolean"),
        "secret": (lambda value: isinstance(value, bool), "true or false"),
        "url": URL,
        "header": (_is_header, "a header's name, like X-Token"),
    },
    "mcp_servers": {
        "name": (_text(r"[A-Za-z0-9][A-Za-z0-9_-]*"), "letters, digits, - and _"),
        "url": URL,
        "headers": (_texts(_is_header, _is_key), f"a mapping of headers, each with {KEY}"),
        "command": (_text(r"\S+"), "a program like npx, with its arguments in args"),
        "args": (lambda v: isinstance(v, list) and all(map(_is_text, v)), "a list of texts"),
        "env": (_texts(_is_name, _is_text), "a mapping of names to texts"),
    },
}
REQUIRED = {"models": ["provider"], "shared_variables": ["name", "value"], "mcp_servers": ["name"]}
"""The first key identifies an entry."""
MODEL_VARIABLES = {name for provider in PROVIDERS.values() for name in provider[:2]}


def _keys(kind: str, entry: Entry) -> Iterator[Finding]:
    rules = RULES[kind]
    for key in REQUIRED[kind]:
        if key not in entry:
            yield key, "is not set", f"give {rules[key][1]}"
    for key, value in entry.items():
        if key not in rules:
            close = get_close_matches(str(key), rules, n=1)
            fix = f"did you mean {close[0]}?" if close else f"use only {listing(rules)}"
            yield str(key), "is an unknown key", fix
        elif not rules[key][0](value):
            yield key, "is empty or has the wrong form", f"give {rules[key][1]}"


def _model(entry: Entry, _: Entry) -> Iterator[Finding]:
    provider = PROVIDERS[entry["provider"]]
    needed = "api_key" if provider.default_url else "url"
    if needed not in entry:
        yield needed, f"is not set, and {entry['provider']} needs it", "add it"
    if "api_key" in entry and not provider.key_variable:
        yield "api_key", "is not used by this provider", "remove it, or use OpenAI Compatible"


def _variable(entry: Entry, _: Entry) -> Iterator[Finding]:
    if entry["name"] in MODEL_VARIABLES:
        yield "name", "belongs to a model provider", "move it to the models, which protect the key"
    if "url" in entry and not _is_key(entry["value"]):
        yield "value", "does not fit into a header", f"give {KEY}"
    if "header" in entry and "url" not in entry:
        yield "header", "has no effect without url", "add the URL that may receive the key"


def _mcp_server(entry: Entry, variables: Entry) -> Iterator[Finding]:
    keys = entry.keys() - {"name"}
    remote = "url" in keys and keys <= {"url", "headers"}
    if not remote and not ("command" in keys and keys <= {"command", "args", "env"}):
        fix = "give either url with any headers, or command with any args and env"
        yield "url", "is missing, or mixed with the keys of a local server", fix
    allowed = {
        str(name).upper() for name in as_list(variables.get("langflow_mcp_allowed_variables"))
    }
    for name in entry.get("env", ()):
        if name.upper() not in allowed:
            yield (
                "env",
                f"sets {name}, which LangFlow refuses",
                "add it to langflow_mcp_allowed_variables",
            )


COMBINATIONS = {"models": _model, "shared_variables": _variable, "mcp_servers": _mcp_server}


def _admits(allowed: Destination, host: str, port: int) -> bool:
    if port not in allowed["ports"]:
        return False
    if allowed["kind"] != "name":
        return (address := parse_address(host)) is not None and address in ip_network(
            allowed["host"]
        )
    domain = allowed["host"].removeprefix("*.")
    return host == domain or (domain != allowed["host"] and host.endswith(f".{domain}"))


def _sandboxed(url: str, allow: Iterable[Any]) -> Iterator[Finding]:
    target = endpoint(url)
    host, (port,) = target["host"], target["ports"]
    try:
        admitted = any(_admits(each, host, port) for each in map(destination, allow))
    except ValueError:
        # The sandbox's own check reports the list.
        return
    if not admitted:
        entry = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
        yield "url", "is closed by the sandbox", f'add "{entry}" to sandbox_allow'


def _inside(url: str, site: Site, variables: Entry) -> Iterator[Finding]:
    host = urlsplit(url).hostname or ""
    own = {*site.hosts, *(str(site.address(name)) for name in site.hosts)}
    try:
        destination(f"[{host}]" if ":" in host else host)
    except ValueError:
        own.add(host)
    if host in own and host not in as_list(variables.get("langflow_ssrf_allowed_hosts")):
        yield (
            "url",
            f"would open a port of {host} to every flow, and that is a node or a local address",
            "use another host, or accept that by adding it to langflow_ssrf_allowed_hosts",
        )


def _lists(site: Site) -> Iterator[tuple[str, str, Any, Entry, Any]]:
    """Yield each list's label, kind and value, the variables of its host, and the sandbox's list if one applies."""
    enforced = site.value("sandbox_mode") == "enforce"
    for variables in site.hosts.values():
        for kind in PROVIDED:
            name, allow = f"langflow_{kind}", site.value("sandbox_allow") if enforced else None
            yield name, kind, variables.get(name, []), variables, allow
            for tenant in site.value("tenants") or []:
                if isinstance(tenant, Mapping) and isinstance(tenant.get(kind), list):
                    label = f"{kind} of tenant {tenant.get('name')}"
                    yield label, kind, tenant[kind], variables, as_list(tenant.get("sandbox_allow"))


def _problems(site: Site) -> Iterator[Problem]:
    for label, kind, entries, variables, allow in _lists(site):
        if isinstance(entries, Unreadable):
            continue
        if not isinstance(entries, list) or not all(isinstance(e, Mapping) for e in entries):
            fix = f"begin each entry with `- {REQUIRED[kind][0]}:`, as in docs/models.md"
            yield Problem("provided", label, "", "is not a list of mappings", fix)
            continue
        identity = REQUIRED[kind][0]
        for number, entry in enumerate(entries, start=1):
            found = list(_keys(kind, entry)) or list(COMBINATIONS[kind](entry, variables))
            if not found and entry[identity] in (e.get(identity) for e in entries[: number - 1]):
                found = [(identity, f"repeats {entry[identity]}", "keep one of the entries")]
            if not found and (url := _url_of(entry)):
                found += _inside(url, site, variables) if allow is None else _sandboxed(url, allow)
            for key, reason, fix in found:
                yield Problem("provided", f"{key} in entry {number} of {label}", "", reason, fix)


def _url_of(entry: Entry) -> str:
    default = PROVIDERS[entry["provider"]].default_url if "provider" in entry else ""
    return str(entry.get("url", default))


def entries(site: Site) -> Iterator[Problem]:
    """Reject malformed or incomplete entries, and addresses that flows cannot or should not reach."""
    yield from dict.fromkeys(_problems(site))


CHECKS = (entries,)
