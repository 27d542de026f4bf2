"""Warn about variables that do not act as the inventory's author may expect."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice

from langflow_ha.controller.preflight.model import Note, Vars, listing
from langflow_ha.controller.preflight.variables import CONTROLLER_ROLES, ONE_VALUE, Kind, Variables

Places = Mapping[str, Mapping[str, object]]
"""Variable → group or host for which the inventory sets it → value, not evaluated."""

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
    return ""


def internal(variables: Variables, given: Places) -> Iterator[Note]:
    """Name each internal variable that the inventory sets, and the setting to use. Its value may be a secret."""
    for name in sorted(given.keys() & variables.options.keys()):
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


def _differs(name: str, hosts: Iterable[Vars], default: object = None) -> bool:
    values = [host.get(name, default) for host in hosts]
    return any(value != values[0] and str(value) != str(values[0]) for value in values)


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
) -> list[Note]:
    """Return all warnings about where and what the inventory sets."""
    return [*internal(variables, given), *misplaced(variables, given, hosts, groups)]
