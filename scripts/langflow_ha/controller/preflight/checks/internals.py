"""Warn about variables that do not act as the inventory's author may expect."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import islice

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Note, Vars, listing
from langflow_ha.controller.preflight.variables import (
    CONTROLLER_ROLES,
    ONE_VALUE,
    RETIRED,
    Kind,
    Variables,
)

Places = Mapping[str, Mapping[str, object]]
"""Variable → group or host for which the inventory sets it → value, not evaluated."""

NEWLY_EFFECTIVE = {
    "langflow_max_upload_megabytes": "It limits request bodies in LangFlow and in the balancers.",
    "backup_work_directory": "Backups start afresh in that directory, and the previous one is not deleted.",
    "fast_failover_fence": "With false, an isolated leader does not stop its database at once.",
}
"""Settings that the wiring of release 0.2.0 overrode."""
NEWLY_FOLLOWED = {
    "langflow_run_timeout_seconds": "The balancers allow the longest run of any node",
    "langflow_proxy_url": "Single sign-on uses it on balancers that have no value",
    "langflow_no_proxy_hosts": "Single sign-on uses it on balancers that have no value",
    "haproxy_max_body_bytes": "LangFlow's default upload limit follows it",
}
"""Settings that release 0.2.0 did not pass between LangFlow nodes and balancers."""
MAX_SOURCES = 5


def _effect(variables: Variables, name: str, places: Mapping[str, object]) -> str:
    """Return what becomes of an internal variable's value; empty if there is nothing to warn about."""
    kind = variables.kind(name)
    if kind is Kind.DERIVED and set(places) == {"all"}:
        return "The playbooks derive this variable and ignore your value."
    if kind is Kind.DERIVED:
        return "The playbooks derive this variable. Your value overrides it, but other components may not follow."
    if kind is Kind.ARGUMENT:
        return "The playbooks pass this variable to a role themselves."
    if kind is Kind.FIXED:
        role, option = variables.options[name]
        if any(str(value) != str(option.default) for value in places.values()):
            return f"The role {role} uses your value, but other components expect the default."
    return "This variable is no longer used." if kind is Kind.UNUSED else ""


def internal(variables: Variables, given: Places) -> Iterator[Note]:
    """Name each internal variable that the inventory sets, and the setting to use. Its value may be a secret."""
    for name in sorted(given.keys() & {*variables.options, *RETIRED}):
        if effect := _effect(variables, name, given[name]):
            sources = list(islice(variables.sources(name), MAX_SOURCES))
            fix = (
                f"Use instead: {listing(sources)}."
                if sources
                else "Remove it: it is not a setting."
            )
            own = "If it is your own, list it in preflight_foreign_variables."
            where = f"{name} (set for {listing(given[name])})"
            yield Note(where, "", f"{effect} {fix} {own}", "warning")


def newly_effective(given: Places) -> Iterator[Note]:
    """Name the values that an inventory may have held for a long time without effect."""
    for name, effect in NEWLY_EFFECTIVE.items():
        if "all" in given.get(name, ()):
            yield Note(
                name,
                shown(name, given[name]["all"]),
                f"This value takes effect; the kit ignored it up to release 0.2.0. {effect} "
                "To hide this warning, add newly_effective to preflight_skip.",
                "warning",
            )


def _differs(name: str, hosts: Iterable[Vars], default: object = None) -> bool:
    values = [host.get(name, default) for host in hosts]
    return any(value != values[0] and str(value) != str(values[0]) for value in values)


def newly_followed(
    given: Places, hosts: Mapping[str, Vars], groups: Mapping[str, Sequence[str]]
) -> Iterator[Note]:
    """Name a group's or host's values that other hosts follow, as they did not in earlier releases."""
    serving = [hosts[host] for group in ("langflow", "balancer") for host in groups.get(group, ())]
    for name, effect in NEWLY_FOLLOWED.items():
        if name in given and _differs(name, serving):
            yield Note(
                f"{name} (set for {listing(given[name])})",
                "",
                f"{effect}; up to release 0.2.0 each host used only its own value. "
                "To hide this warning, add newly_effective to preflight_skip.",
                "warning",
            )


def misplaced(
    variables: Variables,
    given: Places,
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
) -> Iterator[Note]:
    """Name each group's or host's setting that cannot act there. Released inventories have such, so none is refused."""

    def members(*tiers: str) -> list[Vars]:
        return [hosts[host] for tier in tiers for host in groups.get(tier, ())]

    for name in sorted(given.keys() & variables.options.keys()):
        # A spare's settings act once it joins.
        if set(given[name]) == {"all"} or not any(name in host for host in members("cluster")):
            continue
        role, option = variables.options[name]
        own = members(*variables.role_groups.get(role, ()))
        if role in CONTROLLER_ROLES:
            reason = f"The role {role} runs on the controller, which is in no group."
        elif ONE_VALUE.fullmatch(name) and _differs(name, own, option.default):
            reason = f"All hosts of the role {role} need the same value, but theirs differ."
        elif own and not any(name in host for host in own) and not variables.readers(name):
            reason = f"It has no effect, because the role {role} runs on other hosts."
        else:
            continue
        if variables.kind(name) is Kind.SETTING:
            where = f"{name} (set for {listing(given[name])})"
            yield Note(where, "", f"{reason} Set it in group_vars/all only.", "warning")


def notes(
    variables: Variables,
    given: Places,
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
    skip: Collection[str] = (),
) -> list[Note]:
    """Return all warnings about where and what the inventory sets."""
    new = [*newly_effective(given), *newly_followed(given, hosts, groups)]
    return [
        *internal(variables, given),
        *misplaced(variables, given, hosts, groups),
        *(() if "newly_effective" in skip else new),
    ]
