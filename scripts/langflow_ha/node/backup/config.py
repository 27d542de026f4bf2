"""The backup tool's configuration: one strictly validated JSON file, readable only by root because it holds keys."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.backup.model import Kind
from langflow_ha.node.runtime.strict import ConfigError, build, read_json

DEFAULT_PATH = Path("/etc/langflow-ha/backup.json")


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
class Retention:
    """How many daily, weekly and monthly snapshots of files, flows and configuration to keep."""

    days: int
    weeks: int
    months: int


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
    config: Config = build(Config, raw)
    if (config.target_store is None) == (not config.target_directory):
        raise ConfigError(
            "target_directory", config.target_directory, "give it or target_store, and not both"
        )
    if (config.files_store is None) == (not config.files_directory):
        raise ConfigError(
            "files_directory", config.files_directory, "give it or files_store, and not both"
        )
    for age in config.ages:
        if age.kind not in list(Kind):
            raise ConfigError("ages.kind", age.kind, f"must be one of {', '.join(Kind)}")
        if age.hours <= 0:
            raise ConfigError(f"ages.{age.kind}", age.hours, "must be above 0")
    return config
