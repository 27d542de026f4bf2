"""The configuration: where both sites keep their files."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path
from urllib.parse import urlsplit

from langflow_ha.node.lib import strict

DEFAULT_PATH = Path("/etc/langflow-ha/site-files.json")
KEY_FILES = ("secret_key", "cache_secret_key", "private_key.pem", "public_key.pem")
"""LangFlow writes these at the top of a share. They never leave their site."""


@dataclass(frozen=True, slots=True)
class Store:
    """One site's bucket, or the file servers of the other site's share."""

    endpoints: tuple[str, ...]
    bucket: str
    region: str


@dataclass(frozen=True, slots=True)
class Keys:
    """The S3 keys, which both sites accept."""

    name: str
    """The tenant, or empty for the first LangFlow."""
    access_key: str
    secret_key: str


@dataclass(frozen=True, slots=True)
class Tenant:
    """A tenant's bucket at each site."""

    name: str
    bucket: str
    peer_bucket: str


@dataclass(frozen=True, slots=True)
class Database:
    """The database of one LangFlow, and the role that it logs in with."""

    tenant: str
    name: str
    login: str


@dataclass(frozen=True, slots=True)
class Config:
    """The settings of this node. `directory` is this site's share, or empty if the files are in buckets."""

    own: Store
    peer: Store
    keys_file: str
    private_ca: bool
    """Whether the endpoints have certificates of the sites' CA, and not of one in the system's trust store."""
    tls_directory: str
    directory: str
    owner_id: int
    address: str
    port: int
    deleted_days: int
    status_file: str
    state_directory: str
    tenants: tuple[Tenant, ...] = ()
    databases: tuple[Database, ...] = ()

    def instances(self) -> dict[str, Config]:
        """Return the settings by tenant. The default instance has an empty name."""
        return {"": self, **{tenant.name: self.of(tenant) for tenant in self.tenants}}

    def of(self, tenant: Tenant) -> Config:
        """Return the settings for one tenant's buckets."""
        return replace(
            self,
            own=replace(self.own, bucket=tenant.bucket),
            peer=replace(self.peer, bucket=tenant.peer_bucket),
            tenants=(),
        )

    def tls(self, name: str) -> str:
        """Return the path of the CA certificate, the node certificate or the node key."""
        return f"{self.tls_directory}/{name}"


def keys(config: Config, tenant: str) -> Keys:
    """Read the keys of a tenant, or of the first LangFlow. Raises `ConfigError` or `OSError`."""
    raw = strict.read_json(Path(config.keys_file))
    if isinstance(raw, dict):
        tenants = raw.pop("tenants", [])
        found: tuple[Keys, ...] = strict.build(tuple[Keys, ...], [raw | {"name": ""}, *tenants])
        for one in found:
            if one.name == tenant:
                return one
    raise strict.ConfigError(config.keys_file, tenant, "has no keys in this file; run site.yml")


def load(path: Path) -> Config:
    """Read and validate the file. Raises `ConfigError` or `OSError`."""
    raw = strict.read_json(path)
    # The file of a site without tenants lacks the key.
    optional: dict[str, object] = {"tenants": []}
    config: Config = strict.build(Config, optional | raw if isinstance(raw, dict) else raw)
    if config.tenants and config.directory:
        names = [tenant.name for tenant in config.tenants]
        raise strict.ConfigError("site_files_tenants", names, "tenants need buckets, not a share")
    stores = {"peer": config.peer} | ({} if config.directory else {"own": config.own})
    for name, store in stores.items():
        urls = [urlsplit(endpoint) for endpoint in store.endpoints]
        if not urls or not all(url.scheme in ("http", "https") and url.hostname for url in urls):
            fix = "must be http(s) URLs; both sites need the same storage_backend"
            raise strict.ConfigError(f"site_files_{name}.endpoints", store.endpoints, fix)
        if not config.directory and not store.bucket:
            raise strict.ConfigError(f"site_files_{name}.bucket", "", "must name a bucket")
    if config.deleted_days < 1:
        raise strict.ConfigError("site_files_deleted_days", config.deleted_days, "must be above 0")
    return config
