"""The backup tool's configuration: one strictly validated JSON file, readable only by root because it holds keys."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path

from langflow_ha.node.backup.model import BackupError, Kind
from langflow_ha.node.lib.strict import ConfigError, build, read_json

DEFAULT_PATH = Path("/etc/langflow-ha/backup.json")


@dataclass(frozen=True, slots=True)
class External:
    """A PostgreSQL that the kit does not run."""

    service_file: str
    """libpq's settings, with the login, as the service `langflow`."""
    vector_database: str
    keep_days: int
    dumps: bool = True

    @property
    def environment(self) -> dict[str, str]:
        """The environment in which PostgreSQL's client programs reach the server."""
        return {"PGSERVICEFILE": self.service_file, "PGSERVICE": "langflow", "HOME": "/nonexistent"}


@dataclass(frozen=True, slots=True)
class Database:
    """This node's database and its Patroni endpoint."""

    stanza: str
    version: str
    """Major version of the server, such as 17."""
    data_directory: str
    bin_directory: str
    socket_directory: str
    port: int
    application: str
    """Name of the database whose flows are exported."""
    login: str
    """The role that LangFlow logs in as."""
    patroni_url: str
    ca_file: str
    certificate: str
    key: str
    external: External | None = None


@dataclass(frozen=True, slots=True)
class ObjectStore:
    """An S3 endpoint and bucket; an empty `ca_file` selects the system's trust store."""

    endpoint: str
    region: str
    bucket: str
    access_key: str
    secret_key: str
    ca_file: str


@dataclass(frozen=True, slots=True)
class Tenant:
    """A further LangFlow, with its own databases and bucket."""

    name: str
    role: str
    """Owns both databases."""
    database: str
    vector_database: str
    files_store: ObjectStore | None

    @property
    def databases(self) -> tuple[str, str]:
        """The names of both databases."""
        return self.database, self.vector_database


@dataclass(frozen=True, slots=True)
class Retention:
    """How many daily, weekly and monthly snapshots of files, flows and configuration to keep."""

    days: int
    weeks: int
    months: int
    recovery_days: int = 28
    """How far back the database can be restored, and so must the files."""


@dataclass(frozen=True, slots=True)
class Age:
    """The maximum age of the newest backup of one kind."""

    kind: str
    hours: float


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration, with exactly one of each `…_store` and `…_directory` pair set."""

    site: str
    langflow_version: str
    database: Database
    target_store: ObjectStore | None
    target_directory: str
    passphrase_file: str
    files_store: ObjectStore | None
    files_directory: str
    """Directory of LangFlow's files; empty if they are in a bucket."""
    files_owner_id: int
    """UID that owns `files_directory`, which may be an NFS share that squashes root."""
    work_directory: str
    retention: Retention
    ages: tuple[Age, ...]
    textfile_directory: str
    """The node exporter's textfile directory; empty disables the metrics."""
    scratch_port: int
    tenants: tuple[Tenant, ...]
    tenant: str
    """Whose database and files the settings above name. Empty for the first LangFlow; only `of` sets it."""

    def of(self, tenant: Tenant) -> Config:
        """Return the settings for work on one tenant's data."""
        return replace(
            self,
            database=replace(self.database, application=tenant.database, login=tenant.role),
            files_store=tenant.files_store,
            files_directory="",
            tenants=(),
            tenant=tenant.name,
        )

    def find_tenant(self, name: str) -> Tenant:
        """Return the tenant of that name, or raise BackupError."""
        for tenant in self.tenants:
            if tenant.name == name:
                return tenant
        known = ", ".join(tenant.name for tenant in self.tenants) or "none"
        raise BackupError(
            f"this node knows no tenant {name!r} (it knows: {known}): add it to tenants and run site.yml"
        )

    @property
    def limits(self) -> dict[Kind, float]:
        """Maximum age in hours by kind; unlisted kinds are not backed up."""
        return {Kind(age.kind): age.hours for age in self.ages}

    @property
    def work(self) -> Path:
        """The backup tool's working directory."""
        return Path(self.work_directory)


def load(path: Path = DEFAULT_PATH) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    # The file of a site without tenants lacks the key.
    given = {"tenants": [], **raw, "tenant": ""} if isinstance(raw, dict) else raw
    if isinstance(given, dict) and isinstance(database := given.get("database"), dict):
        given["database"] = {"external": None, **database}
        if isinstance(external := database.get("external"), dict):
            given["database"]["external"] = {"dumps": True, **external}
    if isinstance(given, dict) and isinstance(retention := given.get("retention"), dict):
        given["retention"] = {"recovery_days": 28, **retention}
    config: Config = build(Config, given)
    if (config.target_store is None) == (not config.target_directory):
        raise ConfigError(
            "target_directory",
            config.target_directory,
            "set exactly one of target_directory and target_store",
        )
    if (config.files_store is None) == (not config.files_directory):
        raise ConfigError(
            "files_directory",
            config.files_directory,
            "set exactly one of files_directory and files_store",
        )
    for age in config.ages:
        if age.kind not in list(Kind):
            raise ConfigError("ages.kind", age.kind, f"must be one of {', '.join(Kind)}")
        if age.hours <= 0:
            raise ConfigError(f"ages.{age.kind}", age.hours, "must be above 0")
    return config
