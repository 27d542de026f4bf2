"""Warn about variables that do not act as the inventory's author may expect."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import islice

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Note, Vars, listing
from langflow_ha.controller.preflight.variables import RETIRED, Kind, Variables

Places = Mapping[str, Mapping[str, object]]
"""Variable → group or host for which the inventory sets it → value, not evaluated."""

NEWLY_EFFECTIVE = {
    "langflow_max_upload_megabytes": "It limits request bodies in LangFlow and in the balancers.",
    "backup_work_directory": "Backups start afresh in that directory, and the previous one is not deleted.",
    "fast_failover_fence": "With false, an isolated leader does not stop its database at once.",
}
"""Settings that the wiring of release 0.2.0 overrode."""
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


def out_of_reach(
    variables: Variables,
    given: Places,
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
) -> Iterator[Note]:
    """Name a group's or host's setting that a role on other hosts depends on."""

    def hosts_of(name: str) -> list[str]:
        tiers = variables.role_groups.get(variables.options[name][0], [])
        # A role of all nodes uses a setting only for the component on its own node.
        members = {host for tier in tiers if tier != "cluster" for host in groups.get(tier, ())}
        return [host for host in hosts if host in members]

    for name in sorted(given.keys() & variables.options.keys()):
        if set(given[name]) == {"all"} or not any(name in hosts[host] for host in hosts_of(name)):
            continue
        for reader in variables.readers(name):
            # With `extract`, the wiring fetches the value from the hosts that have it.
            if reader not in variables.options or "'extract'" in str(variables.wiring[reader]):
                continue
            values = [hosts[host].get(name) for host in hosts_of(name)]
            if apart := [host for host in hosts_of(reader) if hosts[host].get(name) not in values]:
                yield Note(
                    f"{name} (set for {listing(given[name])})",
                    "",
                    f"The role {variables.options[reader][0]} on {listing(apart)} depends on this setting, "
                    "but does not get its value. Set it in group_vars/all.",
                    "warning",
                )
                break


def notes(
    variables: Variables,
    given: Places,
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
    skip: Collection[str] = (),
) -> list[Note]:
    """Return all warnings about where and what the inventory sets."""
    return [
        *internal(variables, given),
        *out_of_reach(variables, given, hosts, groups),
        *(() if "newly_effective" in skip else newly_effective(given)),
    ]
