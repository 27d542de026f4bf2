"""Check that the tenants fit the site and share nothing: names, nodes, secrets and certificates."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.controller.preflight.checks import certificates
from langflow_ha.controller.preflight.checks.databases import PASSWORDS
from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.secret_values import INIT, ROTATE
from langflow_ha.controller.preflight.checks.tenant_entries import problem, resolved, well_formed
from langflow_ha.controller.preflight.model import Note, Problem, Site, Unreadable, Unset, listing
from langflow_ha.controller.secrets.token_key import token_public_key
from langflow_ha.controller.site.secret_forms import is_fernet_key, weakness


def distinct(site: Site) -> Iterator[Problem]:
    """Reject a name, number, host or bucket that another tenant or the site has."""
    external = site.value("storage_backend") == "s3"
    owners: dict[tuple[str, object], str] = {
        ("host", str(site.value("vip_fqdn")).lower()): "the site (vip_fqdn)",
        ("bucket", site.value("external_s3_bucket") if external else "langflow"): "the site",
        ("bucket", site.value("backup_s3_bucket") or "langflow-backup"): "the backups",
    }
    for tenant in resolved(site):
        for key in ("name", "number", "host", "bucket"):
            if owner := owners.get((key, tenant[key])):
                reason, fix = f"is also the {key} of {owner}", f"give the new tenant its own {key}"
                yield problem(tenant["name"], key, tenant[key], reason, fix)
                break
            owners[key, tenant[key]] = f"tenant {tenant['name']}"


def placement(site: Site) -> Iterator[Problem]:
    """Require LangFlow nodes, and in production two of them."""
    nodes = site.members("langflow")
    for tenant in resolved(site):
        hosts = tenant["hosts"]
        if outside := [host for host in hosts if host not in nodes]:
            reason = f"the group langflow does not have {listing(outside)}"
            fix = f"choose from {listing(nodes)}"
        elif len(set(hosts)) < len(hosts):
            reason, fix = "names a host twice", "name each host once"
        elif len(hosts) == 1 and site.value("site_environment") == "production":
            reason = "a tenant with one node is down during each restart, upgrade or failure"
            fix = "add a second node, or set site_environment to test"
        else:
            continue
        yield problem(tenant["name"], "nodes", listing(hosts), reason, fix)


def object_storage(site: Site) -> Iterator[Problem]:
    """Reject tenants on a shared directory."""
    if site.value("tenants") and site.value("storage_backend") == "nfs":
        reason = "tenants need object storage, where each has its own bucket and keys"
        yield Problem("tenants", "storage_backend", "nfs", reason, "use minio or s3, or no tenants")


def _secret_problem(site: Site, kind: str, value: str) -> str:
    """Return why a value cannot be this secret of a tenant, or ""."""
    if kind == "key":
        return "" if is_fernet_key(value) else "is not a Fernet key (32 bytes in URL-safe base64)"
    if kind == "token_key":
        try:
            token_public_key(value)
        except ValueError as error:
            return str(error)
        return ""
    if kind in ("access_key", "secret_key") and site.value("storage_backend") == "s3":
        return ""
    form, reason = PASSWORDS["secret_langflow_database_password"]
    return reason if kind == "database_password" and not form.fullmatch(value) else weakness(value)


def secrets(site: Site) -> Iterator[Problem]:
    """Require each tenant's secrets to be set, usable and its own."""
    owners = {site.value(name): name for name in site.specs.secrets}
    for tenant in resolved(site):
        absent = []
        for kind, name in tenant["secrets"].items():
            value = site.raw(name)
            unused = kind == "token_key" and not site.value("gateway_verify_tokens")
            if unused or isinstance(value, Unreadable):
                continue
            if value is Unset or value in ("", None):
                absent.append(name)
            elif not isinstance(value, str):
                yield Problem("secret", name, "", "is not text", "put the value in quotes")
            else:
                owner = owners.setdefault(value, name)
                shared = f"has the same value as {owner}" if owner != name else ""
                if reason := shared or _secret_problem(site, kind, value):
                    fix = ROTATE.format(name=name)
                    yield Problem("secret", name, shown(name, value), reason, fix)
        if absent:
            yield Problem(
                "secret", listing(absent), "", "is not set", INIT + "; it adds the missing secrets"
            )


def own_certificates(site: Site) -> Iterator[Problem]:
    """Check the certificate that the operator supplies for a tenant's host name."""
    for tenant in resolved(site):
        chain, key = (
            certificates.File(f"{name} of tenant {tenant['name']}", tenant[name])
            for name in ("certificate_file", "private_key_file")
        )
        yield from certificates.served(site, chain, key, tenant["host"], "the tenant's host")


def notes(site: Site) -> Iterator[Note]:
    """Warn about a tenant's certificate without its intermediates."""
    for tenant in resolved(site):
        name = f"certificate_file of tenant {tenant['name']}"
        yield from certificates.incomplete(
            site, certificates.File(name, tenant["certificate_file"])
        )


CHECKS = (well_formed, distinct, placement, object_storage, secrets, own_certificates)
