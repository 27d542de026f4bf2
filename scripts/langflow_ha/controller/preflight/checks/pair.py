"""Check that the two sites of a pair fit together: what they must share, and what they must not."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import PurePath

from langflow_ha.controller.filters.members import member_name
from langflow_ha.controller.platforms import default_platform
from langflow_ha.controller.preflight.checks import vip
from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.tenant_entries import resolved
from langflow_ha.controller.preflight.model import Foreign, Problem, Side, Site, Unset, listing
from langflow_ha.controller.site.peer import DNS, WITNESS, PeerError
from langflow_ha.controller.site.secret_forms import DATABASE_LOGIN

OWN_SECRETS = ("secret_backup_access_key", "secret_backup_secret_key")
"""Each site may have its own provider of backup storage."""
ONE_VAULT = (
    "make group_vars/all/vault.yml and tls_ca.yml of the new site symbolic links to those of the running site: "
    "remove both from the new site's inventory and run langflow-ha secrets init on it"
)


def _text(site: Site, name: str, default: str) -> str:
    """Return a variable that is not a site variable, as text."""
    raw = site.raw(name)
    return default if raw is Unset else raw.text if isinstance(raw, Foreign) else str(raw)


def _requirements(site: Site) -> str:
    """Return the extra requirements, with wheels by file name, because their paths are relative to the inventory."""
    items = map(str, site.value("langflow_extra_requirements") or [])
    return listing(sorted(PurePath(item).name if item.endswith(".whl") else item for item in items))


def _tenants(site: Site) -> set[str]:
    return {f"{t['name']} (number {t['number']}, {t['host']})" for t in resolved(site)}


def tenants(site: Site, other: Site) -> Iterator[Problem]:
    """Require the same tenants at both sites. Their nodes, limits and buckets may differ."""
    own, theirs = _tenants(site), _tenants(other)
    if own != theirs:
        yield Problem(
            "pair_settings",
            "tenants",
            listing(sorted(own - theirs)),
            f"only this site has these, and only the other site has {listing(sorted(theirs - own))}",
            "list the same names, numbers and hosts in both inventories",
        )


def _standby_limits(site: Site) -> dict[str, str]:
    """Return the PostgreSQL parameters that must not be lower on a standby, by the name under which they are set."""
    host = next((site.hosts[h] for h in site.groups.get("postgresql", ()) if h in site.hosts), {})
    default = site.specs.roles["postgresql"]["main"]["postgresql_max_connections"].default
    limits: dict[str, object] = {
        "max_connections": host.get("postgresql_max_connections", default),
        "max_locks_per_transaction": 64,
        "max_prepared_transactions": 0,
        "max_wal_senders": 10,
        "max_worker_processes": 8,
    }
    for variable in ("postgresql_parameters", "postgresql_extra_parameters"):
        if isinstance(given := host.get(variable), Mapping):
            limits = {name: given.get(name, value) for name, value in limits.items()}
    connections = {"postgresql_max_connections": str(limits.pop("max_connections"))}
    return connections | {f"postgresql_extra_parameters.{n}": str(v) for n, v in limits.items()}


def _equal_settings(site: Site) -> dict[str, tuple[str | None, str]]:
    """Return what both sites must agree on: variable → (value, why)."""
    schema = "both sites run LangFlow on one database"
    return {
        "langflow_version": (site.value("langflow_version"), schema),
        "langflow_extra_requirements": (_requirements(site), "every flow must run at both sites"),
        "postgresql_version": (
            _text(site, "postgresql_version", default_platform().postgresql),
            "replication needs one major version",
        ),
        **{
            name: (value, "a standby with a lower value stops replaying")
            for name, value in _standby_limits(site).items()
        },
        DATABASE_LOGIN: (_text(site, DATABASE_LOGIN, "langflow"), schema),
        "vip_fqdn": (site.value("vip_fqdn"), "users reach both sites by one name"),
        "first_writing_site": (site.value("first_writing_site"), "only one site may write"),
        **{
            name: (site.value(name), "a session must be valid at both sites")
            for name in ("sso_issuer_url", "sso_client_id")
        },
        **{
            name: (_text(site, name, default), "a user must have the same rights at both sites")
            for name, default in (
                ("sso_subject_claim", "sub"),
                ("sso_groups_claim", "groups"),
                ("sso_admin_group", ""),
            )
        },
        "langflow_sharing": (
            _text(site, "langflow_sharing", "true").lower(),
            "a user must have the same rights at both sites",
        ),
        "pgbouncer_enabled": (
            str(site.value("pgbouncer_enabled")).lower(),
            "the writing site creates what PgBouncer needs in the database",
        ),
        "gateway_verify_tokens": (
            str(site.value("gateway_verify_tokens")).lower(),
            "each site's balancers must verify tokens that either site issued",
        ),
    }


def settings(site: Site, other: Site) -> Iterator[Problem]:
    """Reject settings that differ between the sites, and missing ones that a pair needs."""
    theirs = _equal_settings(other)
    for name, (value, why) in _equal_settings(site).items():
        their = theirs[name][0]
        if None not in (value, their) and value != their:
            yield Problem(
                "pair_settings",
                name,
                shown(name, value),
                f"is {shown(name, their)} at the other site, but {why}",
                "set the same value in both inventories",
            )
    if site.value("vip_fqdn") == "":
        yield Problem(
            "pair_settings",
            "vip_fqdn",
            "",
            "is not set, but two sites need one DNS name that can point to either",
            "set the same public name in both inventories",
        )
    first = site.value("first_writing_site")
    if first is not None and first not in (site.name, other.name):
        yield Problem(
            "pair_settings",
            "first_writing_site",
            first,
            "is not the name of either site" if first else "is not set",
            f"set it to {site.name} or {other.name} in both inventories; a site that already has data must be the first",
        )
    backends = site.value("storage_backend"), other.value("storage_backend")
    if None not in backends and backends[0] != backends[1]:
        yield Problem(
            "pair_settings",
            "storage_backend",
            backends[0],
            f"is {backends[1]} at the other site, and files are not copied between different kinds of storage",
            "use the same storage_backend at both sites",
        )


def keys(site: Site, other: Site) -> Iterator[Problem]:
    """Reject a different CA or different secrets. Shows no value."""
    names = [name for name in site.specs.secrets if name not in OWN_SECRETS]
    different = [name for name in names if site.value(name) != other.value(name)]
    names = [name for tenant in resolved(site) for name in tenant["secrets"].values()]
    different += [name for name in names if site.raw(name) != other.raw(name)]
    if different:
        yield Problem(
            "pair_secrets",
            different[0] if len(different) == 1 else "secret_*",
            "",
            f"the other site has another value for {listing(different)}, so it could not take over",
            ONE_VAULT,
        )
    if site.value("tls_ca_certificate") != other.value("tls_ca_certificate"):
        yield Problem(
            "pair_secrets",
            "tls_ca_certificate",
            "",
            "the other site has another CA, so the nodes would not trust each other",
            ONE_VAULT,
        )


def _cluster(side: Side) -> dict[str, str]:
    """Return the address of each cluster node; it is empty while preflight has not recorded it."""
    return {host: side.addresses[host] for host in side.groups.get("cluster", ())}


def distinct(site: Site, other: Site, own: Side, peer: Side) -> Iterator[Problem]:
    """Reject a name or an address that both sites use."""
    if site.name and site.name == other.name:
        yield Problem(
            "pair",
            "site_name",
            site.name,
            "is also the name of the other site",
            "give the new site its own name; the name of a running site cannot change",
        )
    names = {member_name(host).lower() for host in _cluster(peer)}
    owners = {address: host for host, address in _cluster(peer).items() if address}
    owners |= {str(interface.ip): "the VIP" for interface in vip.parsed(other).values()}
    for host, address in _cluster(own).items():
        if member_name(host).lower() in names:
            yield Problem(
                "pair",
                "inventory_hostname",
                host,
                "is a node of both sites, but PostgreSQL identifies its standbys by name",
                "give the new site's nodes their own names",
            )
        if address in owners:
            yield Problem(
                "pair",
                f"cluster address of {host}",
                address,
                f"is also the address of {owners[address]} at the other site",
                "give each node its own address; the sites reach each other without NAT",
            )
    for variable, interface in vip.parsed(site).items():
        if str(interface.ip) in _cluster(peer).values():
            yield Problem(
                "pair",
                variable,
                str(interface),
                "is also the address of a node at the other site",
                "choose an address that no machine has",
            )
    yield from vip.between_sites([site, other])


def _witnesses(side: Side) -> list[str]:
    return [f"{host} {side.addresses[host]}".strip() for host in side.groups.get(WITNESS, ())]


def witness(own: Side, peer: Side) -> Iterator[Problem]:
    """Require one witness or none: the same for both sites, and a node of neither."""

    def problem(reason: str, fix: str) -> Problem:
        return Problem("pair_witness", f"group {WITNESS}", listing(_witnesses(own)), reason, fix)

    hosts = own.groups.get(WITNESS, ())
    if len(hosts) > 1:
        yield problem("a pair has at most one witness", "keep one host in the group")
    if _witnesses(own) != _witnesses(peer):
        yield problem(
            f"the other site's witness is {listing(_witnesses(peer))}",
            "name the same host, with the same address, in both inventories",
        )
    nodes = _cluster(own) | _cluster(peer)
    for host in hosts:
        if host in nodes or own.addresses[host] in filter(None, nodes.values()):
            yield problem(
                f"{host} is also in the group cluster of a site, so it would be lost with that site",
                "use a machine at a third location, or remove the group and promote manually",
            )


def outside_addresses(own: Side) -> Iterator[Problem]:
    """Require an IP address for a witness or DNS host outside `cluster`, because preflight does not look it up."""
    for group in (WITNESS, DNS):
        for host in own.groups.get(group, ()):
            if host not in _cluster(own) and not own.addresses[host]:
                yield Problem(
                    "address",
                    f"cluster_address of {host}",
                    "",
                    f"is not set, and the inventory gives no IP address for this host of the group {group}",
                    "set cluster_address or ansible_host to the IPv4 address by which the nodes reach it",
                )


def both_sites(site: Site) -> Iterator[Problem]:
    """Check the other site's inventory against this one."""
    if site.world.pair is None or not (given := site.value("peer_inventory")):
        return
    own, peer = site.world.pair

    def problem(reason: str, fix: str) -> Problem:
        return Problem("pair", "peer_inventory", given, reason, fix)

    if isinstance(peer, PeerError):
        yield problem(peer.reason, peer.fix)
        return
    if peer.directory == own.directory:
        yield problem("is this inventory itself", "name the other site's inventory directory")
        return
    if peer.names != own.directory:
        yield problem(
            f"the peer_inventory of that inventory is {peer.names or 'not set'}",
            f"set it there to the relative path of {own.directory}",
        )
    other = replace(site, hosts=peer.hosts, groups=peer.groups)
    other = replace(other, name=other.value("site_name") or "")
    yield from distinct(site, other, own, peer)
    yield from settings(site, other)
    yield from tenants(site, other)
    yield from keys(site, other)
    yield from witness(own, peer)
    yield from outside_addresses(own)


CHECKS = (both_sites,)
