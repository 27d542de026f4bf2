"""Check variables in general: unknown or removed names, placeholders, wrong types and invalid choices."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from difflib import get_close_matches
from typing import Any

from langflow_ha.controller.filters.tenants import secret_kind
from langflow_ha.controller.preflight.model import (
    Foreign,
    Note,
    Problem,
    Site,
    Unreadable,
    Unset,
    contains_placeholder,
    convert,
    listing,
)
from langflow_ha.controller.site.secret_forms import DATABASE_LOGIN, FORMER, PREVIOUS

# Names from LangFlow's documentation.
UPSTREAM = {
    "langflow_replicas": "each host in the group langflow runs one replica. Remove it",
    "langflow_auto_login": "auto-login gives everyone the superuser's rights. Remove it",
    "langflow_database_url": "the kit builds this URL for the cluster's own database. Remove it",
    "langflow_cache_type": "the kit sets the cache type, and any other breaks flow builds across nodes. Remove it",
}

OWN_PREFIXES = ("langflow_", "vip_")

# Prefixes used by Ansible, Mitogen, Molecule and private helper variables.
FOREIGN = ("ansible_", "mitogen_", "molecule_", "__")

# Ansible's built-in variables, which every host has.
MAGIC = frozenset(
    {
        "environment",
        "gather_subset",
        "group_names",
        "groups",
        "hostvars",
        "inventory_dir",
        "inventory_file",
        "inventory_hostname",
        "inventory_hostname_short",
        "module_setup",
        "omit",
        "play_hosts",
        "playbook_dir",
        "role_name",
        "role_names",
        "role_path",
        "vars",
    }
)

SECRET_WORDS = (
    "secret_",
    "client_secret",
    "password",
    "token",
    "private_key",
    "extra_index",
    "alert_receivers",
    *("langflow_models", "langflow_shared_variables", "langflow_mcp_servers"),
)
URL_LOGIN = re.compile(r"://[^/\s]*@")

ONE_OR_MORE = (
    *("haproxy_cors_origins", "haproxy_frame_ancestors", "haproxy_content_sources"),
    *("haproxy_trusted_proxies", "haproxy_proxy_protocol_networks", "haproxy_unlimited_networks"),
    *("langflow_ssrf_allowed_hosts", "langflow_kb_allowed_hosts", "langflow_no_proxy_hosts"),
    *("langflow_provider_credential_allowed_hosts", "langflow_denied_addresses"),
    *("langflow_mcp_allowed_packages", "langflow_mcp_allowed_variables"),
    *("flows_pull_projects", "update_packages_only"),
)
"""Role variables that take a single string for a list, as all site variables do."""


def is_secret(name: str) -> bool:
    """Tell whether the value of a variable of this name must not be shown."""
    return any(word in name for word in SECRET_WORDS) and not name.endswith("_file")


def shown(name: str, value: Any) -> str:
    """Format a value for a message: show only the length of a secret, and truncate long values."""
    if isinstance(value, Foreign):
        return value.text and shown(name, value.text)
    if isinstance(value, Unreadable):
        return "(not evaluable)"
    if (is_secret(name) and not contains_placeholder(value)) or URL_LOGIN.search(str(value)):
        return f"({len(str(value))} characters)"
    if isinstance(value, bool):
        return str(value).lower()
    text = '""' if value == "" else str(value)
    return text if len(text) <= 60 else text[:57] + "..."


def _set_variables(site: Site) -> Iterator[tuple[str, list[str], Any]]:
    """Yield each variable that is set, the hosts that set it, and its value on the first host."""
    hosts: dict[str, list[str]] = {}
    for host, variables in site.hosts.items():
        for name in variables:
            hosts.setdefault(name, []).append(host)
    for name in sorted(hosts):
        yield name, hosts[name], site.hosts[hosts[name][0]][name]


def misspelt(name: str, known: Collection[str]) -> str:
    """Return the kit's variable that `name` is a near miss of, or "" if it is probably someone else's."""
    # vault_NAME is the usual place for the secret value of NAME.
    if any(name.endswith(f"_{other}") for other in known):
        return ""
    cutoff = 0.8 if name.startswith(OWN_PREFIXES) else 0.9
    return next(iter(get_close_matches(name, known, n=1, cutoff=cutoff)), "")


def _unknown(site: Site) -> Iterator[tuple[str, list[str], Any]]:
    secrets = {*site.specs.secrets, DATABASE_LOGIN}
    for name, hosts, value in _set_variables(site):
        # Also those of a removed tenant, whose data is kept.
        if secret_kind(name.removeprefix(PREVIOUS)):
            continue
        rotated = name.removeprefix(PREVIOUS) in secrets or name.removesuffix(FORMER) in secrets
        if not (name in site.known or name in MAGIC or name.startswith(FOREIGN) or rotated):
            yield name, hosts, value


def unknown(site: Site) -> Iterator[Problem]:
    """Reject near misses of the kit's variables, which would silently leave the default in effect."""
    for name, hosts, value in _unknown(site):
        if name in UPSTREAM:
            reason, fix = "this kit has no such variable", UPSTREAM[name]
        elif close := misspelt(name, site.known):
            where = "" if len(hosts) == len(site.hosts) else f" (set for {listing(hosts)})"
            reason = f"no role has a variable of this name{where}"
            fix = f"did you mean {close}? If it is your own, list it in preflight_foreign_variables"
        else:
            continue
        yield Problem("unknown", name, shown(name, value), reason, fix)


def notes(site: Site) -> Iterator[Note]:
    """Warn about unknown variables that are named like the kit's."""
    for name, _, _ in _unknown(site):
        if name.startswith(OWN_PREFIXES):
            yield Note(
                name,
                "set",
                "The kit has no such variable and ignores it (docs/reference.md). If it is your own, list it in preflight_foreign_variables.",
            )


def single_values(site: Site) -> Iterator[Problem]:
    """Reject a single string for a role's list, because the role would read it letter by letter."""
    lists = {
        name
        for role, entries in site.specs.roles.items()
        for options in entries.values()
        for name, option in options.items()
        if option.type == "list" and role != "preflight" and not name.endswith("_accept")
    }
    lists -= {*site.specs.site, *ONE_OR_MORE}
    for name, _, value in _set_variables(site):
        # An expression that needs facts stays a string here.
        if name in lists and re.fullmatch(r"[^{\[]+", value if isinstance(value, str) else ""):
            yield Problem(
                "type", name, shown(name, value), "has to be a list", f"write {name}: [VALUE]"
            )


def placeholders(site: Site) -> Iterator[Problem]:
    """Reject placeholder values: per host for host variables, otherwise once for the site."""

    def problem(name: str, value: Any) -> Problem:
        return Problem(
            "placeholder",
            name,
            shown(name, value),
            "the value is still the placeholder",
            "fill it in; the comment beside it explains the value",
        )

    for name, hosts, first in _set_variables(site):
        if name != "ansible_host" and name not in site.specs.host:
            if contains_placeholder(first):
                yield problem(name, first)
            continue
        for host in hosts:
            value = site.hosts[host][name]
            if contains_placeholder(value):
                yield problem(f"{name} of {host}", value)


def evaluable(site: Site) -> Iterator[Problem]:
    """Reject values that Ansible cannot evaluate."""
    for name, hosts, value in _set_variables(site):
        if isinstance(value, Unreadable):
            yield Problem(
                "evaluable",
                name,
                "",
                f"cannot be evaluated on {hosts[0]}: {value.message}",
                "correct the expression, or define what it refers to",
            )


def types(site: Site) -> Iterator[Problem]:
    """Reject site variables that have the wrong type or are not among the allowed choices."""
    for name, option in site.specs.site.items():
        raw = site.raw(name)
        if raw is Unset or contains_placeholder(raw) or isinstance(raw, Unreadable):
            continue
        value = convert(option, raw)
        if value is None:
            yield Problem(
                "type",
                name,
                shown(name, raw),
                f"has to be of type {option.type}",
                option.description,
            )
        elif option.choices and value not in option.choices:
            close = get_close_matches(str(value), [str(c) for c in option.choices], n=1, cutoff=0.5)
            hint = f"did you mean {close[0]}?" if close else option.description
            yield Problem(
                "choice",
                name,
                shown(name, raw),
                f"is not one of {listing(str(c) for c in option.choices)}",
                hint,
            )


def required(site: Site) -> Iterator[Problem]:
    """Report required site variables that are not set."""
    for name, option in site.specs.site.items():
        if name == "vip_router_id" and site.behind_balancer:
            continue
        if option.required and (site.raw(name) is Unset or site.raw(name) in ("", [], None)):
            fix = (
                "run: langflow-ha secrets init --inventory <directory of this inventory>"
                if name == "tls_ca_certificate"
                else f"set it in group_vars/all/main.yml: {option.description}"
            )
            yield Problem("required", name, "", "is not set and has no default", fix)


def uniform(site: Site) -> Iterator[Problem]:
    """Reject site variables that differ between the hosts of one site."""
    for name in site.specs.site:
        values: dict[str, list[str]] = {}
        for host, variables in site.hosts.items():
            value = variables.get(name, Unset)
            text = "not set" if value is Unset else shown(name, value)
            values.setdefault(text, []).append(host)
        if len(values) > 1:
            found = "; ".join(f"{text} on {listing(hosts)}" for text, hosts in values.items())
            yield Problem(
                "uniform",
                name,
                "",
                f"differs between the hosts of a site: {found}",
                "set it once, in group_vars/all/main.yml",
            )


CHECKS = (unknown, placeholders, evaluable, types, single_values, required, uniform)
