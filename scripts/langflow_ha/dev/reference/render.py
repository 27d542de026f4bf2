"""Argument specs as Markdown."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

from langflow_ha.controller.preflight.specs import Option
from langflow_ha.controller.preflight.variables import CONTROLLER_ROLES, ONE_VALUE, Kind, Variables

HEAD = """\
# Reference of all variables

Generated from `roles/*/meta/argument_specs.yml` by `langflow-ha reference write`; do not edit by hand.

Put settings into `inventories/<site>/group_vars/all/main.yml` and run `site.yml`. The roles' other variables are
internal: preflight warns if an inventory sets one, and names the setting to use.

## Common settings

"""

TASKS = {
    "Publish the site": "vip_ipv4 vip_fqdn edge_certificate_file edge_private_key_file",
    "Control access": "client_networks operator_networks sso_issuer_url langflow_custom_components",
    "Choose the software": "langflow_version langflow_extra_requirements",
    "Size it": "langflow_workers langflow_memory_high langflow_memory_max postgresql_max_connections",
    "Allow larger flows": "langflow_max_upload_megabytes langflow_run_timeout_seconds",
    "Equip all users": "langflow_models langflow_shared_variables langflow_mcp_servers",
    "Reach company services": "langflow_ssrf_allowed_hosts langflow_proxy_url extra_ca_certificates",
    "Keep data and get alerts": "storage_backend backup_target alert_mail_to",
}

SITE_SECTIONS = (
    (
        "site",
        "Site variables",
        "Set these in `group_vars/all`. Preflight refuses values that differ between a site's hosts.",
    ),
    ("host", "Host variables", "Set beside `ansible_host` in `inventories/<site>/hosts.yml`."),
    ("secrets", "Secrets", "Made by `langflow-ha secrets init`, kept in the vault."),
)

ROLES = """\
## Role variables

Set these in `group_vars/all`, for a group, for a host or with `-e`. Roles on other hosts follow:

| setting | what follows | if hosts differ |
|---|---|---|
| `langflow_run_timeout_seconds`, `langflow_max_upload_megabytes` | The balancers' limits | The largest value |
| `haproxy_max_body_bytes` | LangFlow's default upload limit | The node's own, else the first balancer's |
| `haproxy_runs_on_editors` | Editors take over queued runs | True if any is |
| `langflow_proxy_url`, `langflow_no_proxy_hosts` | Single sign-on | The balancer's own, else the first node's |
| `langflow_exporter_limits` | The status page's window for runs | The balancer's own, else the first node's |
| `grafana_package` | The offline bundle | That of `all`, else the first monitoring node's |

A setting marked **One value per site** must be the same on all hosts of its role. Preflight warns if it differs, and
if a setting is made only for hosts that do not run its role.

"""


def _literal(value: Any) -> str:
    """Return a default as inline code, as it would be typed in YAML."""
    if isinstance(value, str):
        text = value if value else '""'
        if "\n" in text:
            text = json.dumps(value)
    else:
        text = json.dumps(value, ensure_ascii=False)
    return f"`{text}`"


def _cell(text: str) -> str:
    text = re.sub(r"\b[CVOE]\(([^()]*)\)", r"`\1`", text)
    return text.replace("|", "\\|").replace("\n", " ")


def _row(option: Option, variables: Variables) -> str:
    kind = f"list of {option.elements}" if option.elements else option.type
    default = "required" if option.required else _literal(option.default)
    if not option.required and not option.has_default:
        default = "none"
    # Show the value of a derived default, not the internal variable that carries it.
    if (source := str(option.default).strip("{ }")) in variables.wiring:
        settings = [f"`{name}`" for name in variables.sources(source) if name in variables.options]
        default = ", or follows ".join([_literal(variables.options[source][1].default), *settings])
    description = option.description
    if option.choices:
        description += " One of: " + ", ".join(f"`{choice}`" for choice in option.choices) + "."
    if ONE_VALUE.fullmatch(option.name):
        description += " **One value per site.**"
    return f"| `{option.name}` | {kind} | {_cell(default)} | {_cell(description)} |"


def _table(options: Iterable[Option], variables: Variables) -> Iterator[str]:
    yield "| variable | type | default | meaning |"
    yield "|---|---|---|---|"
    for option in options:
        yield _row(option, variables)
    yield ""


def _role(name: str, variables: Variables, kinds: dict[str, Kind]) -> Iterator[str]:
    merged: dict[str, Option] = {}
    for entry, options in variables.specs.roles[name].items():
        if name == "preflight" and entry in {section for section, _, _ in SITE_SECTIONS}:
            continue
        for option in options.values():
            if kinds[option.name] is Kind.SETTING:
                merged.setdefault(option.name, option)
    yield f"### {name}"
    yield ""
    summary = variables.specs.summaries.get((name, "main"), "").removesuffix(".")
    yield f"{summary}. See [the role](../roles/{name}/README.md)."
    if name in CONTROLLER_ROLES:
        yield "It runs on the controller, so it sees only `group_vars/all` and `-e`."
    yield ""
    yield from _table(merged.values(), variables) if merged else ["No settings.", ""]


def _lines(variables: Variables) -> Iterator[str]:
    specs = variables.specs
    for task, names in TASKS.items():
        yield f"### {task}"
        yield ""
        options = [specs.site.get(name) or variables.options[name][1] for name in names.split()]
        yield from _table(options, variables)
    for entry, title, where in SITE_SECTIONS:
        yield f"## {title}"
        yield ""
        yield where
        yield ""
        yield from _table(specs.roles["preflight"][entry].values(), variables)
    yield ROLES.rstrip("\n")
    yield ""
    kinds = {name: variables.kind(name) for name in variables.options}
    for name in specs.roles:
        yield from _role(name, variables, kinds)


def reference(variables: Variables) -> str:
    """Return the whole reference as Markdown."""
    return HEAD + "\n".join(_lines(variables)).rstrip("\n") + "\n"
