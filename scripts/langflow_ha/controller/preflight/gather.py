"""Convert Ansible's `hostvars` to plain data for the checks."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import is_encrypted
from ansible.vars.plugins import get_vars_from_inventory_sources

from langflow_ha.controller.filters.members import MemberError, member_address
from langflow_ha.controller.filters.tenants import secret_kind
from langflow_ha.controller.filters.values import plain
from langflow_ha.controller.preflight.checks import pools
from langflow_ha.controller.preflight.checks.names import MAGIC
from langflow_ha.controller.preflight.checks.shape import GROUPS, REMOVED
from langflow_ha.controller.preflight.model import Foreign, Side, Unreadable, Vars
from langflow_ha.controller.preflight.specs import Specs
from langflow_ha.controller.site import peer
from langflow_ha.controller.site.pem import LockedError
from langflow_ha.controller.site.secret_forms import FORMER, PREVIOUS


def site_hosts(groups: Mapping[str, Sequence[str]]) -> list[str]:
    """Return the hosts that are in a group of the kit. The inventory's other hosts are left alone."""
    own = {
        host for name in (*GROUPS, *pools.GROUPS, REMOVED, "spare") for host in groups.get(name, ())
    }
    return [host for host in groups.get("all", ()) if host in own]


def own_names(names: Collection[str], specs: Specs) -> set[str]:
    """Return those of the names that are variables of the kit, or earlier values of its secrets."""
    known = specs.names() | {name for name in names if secret_kind(name)}
    return {name for name in names if name.removeprefix(PREVIOUS).removesuffix(FORMER) in known}


def host_variables(
    raw: Mapping[str, Any],
    evaluate: Callable[[str], Any],
    specs: Specs,
    wiring: Collection[str],
) -> dict[str, Any]:
    """Return the evaluated variables of one host; an operator variable that fails to evaluate becomes Unreadable.

    `raw` holds the unevaluated variables, and `evaluate` evaluates one by name. The playbooks' own
    variables (`wiring`) are skipped, because they refer to facts that have not been gathered yet. A variable that no role knows is not evaluated.
    """
    variables: dict[str, Any] = {}
    operators = {*specs.site, *specs.host, *specs.secrets, "ansible_host"}
    operators |= {name for name in raw if secret_kind(name)}
    known = own_names(raw, specs) | operators
    for name in raw:
        if name in MAGIC or name in wiring:
            continue
        if name.startswith("ansible_") and name != "ansible_host":
            continue
        if name not in known:
            variables[name] = Foreign(
                str(raw[name]) if isinstance(raw[name], str | int | float) else ""
            )
            continue
        try:
            variables[name] = plain(evaluate(name))
        except Exception as error:
            # Other variables may refer to node facts, but operator variables must not.
            message = " ".join(str(error).split())
            variables[name] = Unreadable(message) if name in operators else str(raw[name])
    return variables


def places(
    hosts: Sequence[Any], loader: Any, sources: Sequence[str]
) -> dict[str, dict[str, object]]:
    """Return variable → group or host → value, for what the inventory sets for these Host objects.

    `hostvars` cannot tell: there the wiring has already replaced the values of the group `all`.
    """
    found: dict[str, dict[str, object]] = {}
    groups = {group.name: group for host in hosts for group in host.get_groups()}
    for entity in (*groups.values(), *hosts):
        files = get_vars_from_inventory_sources(loader, sources, [entity], "task")
        for name, value in {**entity.vars, **files}.items():
            found.setdefault(str(name), {})[str(entity.name)] = value
    return found


def _address(host: str, variables: Vars) -> str:
    try:
        return member_address(host, variables)
    except (MemberError, AnsibleError):
        return ""


def _side(
    hosts: Mapping[str, Vars], groups: Mapping[str, Sequence[str]], hostvars: Mapping[str, Vars]
) -> Side:
    first = groups["cluster"][0]
    directory = Path(str(hostvars[first]["inventory_dir"])).resolve()
    given = hosts[first].get("peer_inventory")
    names = peer.locate(directory, given) if given and isinstance(given, str) else None
    addresses = {
        host: _address(host, hostvars[host])
        for group in ("cluster", peer.WITNESS, peer.DNS)
        for host in groups.get(group, ())
    }
    return Side(directory, names, hosts, groups, addresses)


def read_pair(
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Vars],
    loader: Any,
    specs: Specs,
    wiring: Collection[str],
) -> tuple[Side, Side | peer.PeerError] | None:
    """Return this inventory and the one that it names in `peer_inventory`; None if it names none."""
    if not any(hosts[host].get("peer_inventory") for host in groups.get("cluster", ())):
        return None
    own = _side(hosts, groups, hostvars)
    if own.names is None:
        return None
    try:
        other = peer.load(own.names, loader)
    except peer.PeerError as error:
        return own, error
    cluster = {host: other.hosts[host] for host in other.groups["cluster"]}
    theirs = {
        host: host_variables(variables.raw, variables.__getitem__, specs, wiring)
        for host, variables in cluster.items()
    }
    return own, _side(theirs, other.groups, other.hosts)


def file_reader(base: Path, loader: Any) -> Callable[[str], bytes | None]:
    """Return a function that reads a controller file; relative paths start at `base`.

    Ansible's `loader` decrypts it. The function raises LockedError if no vault password fits.
    """

    def read(path: str) -> bytes | None:
        try:
            file = base / Path(path).expanduser()
            data = file.read_bytes()
            return bytes(loader._get_file_contents(str(file))[0]) if is_encrypted(data) else data
        except OSError:
            return None
        except AnsibleError:
            raise LockedError(
                "is encrypted with ansible-vault, and no vault password of this run opens it",
                "give it the site's vault password: ansible-vault rekey FILE",
            ) from None

    return read
