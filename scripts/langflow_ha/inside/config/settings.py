"""The kit's settings, as the role puts them into LangFlow's environment.

The defaults apply to the environment of an earlier kit, which a rollback restores.
"""

import os
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from uuid import uuid4

MIB = 2**20
BACKGROUND, WEBHOOK = "background", "webhook"
"""The kinds of run that wait in the queue."""
# Each of these turns a patch on.
LOCK_POOL = "LANGFLOW_HA_LOCK_POOL"
PROXY_URL = "LANGFLOW_HA_PROXY_URL"
V1_TIMEOUT = "LANGFLOW_HA_V1_TIMEOUT"


@dataclass(frozen=True)
class Limits:
    """What one run may use, and how many isolated runs a node executes at once."""

    component_cpu: float = 60
    run_cpu: float = 900
    memory: int = 1024 * MIB
    blocked: float = 300
    isolated_workers: int = 2


@dataclass(frozen=True)
class Settings:
    """It holds no secret; those are in `site_secrets`."""

    limits: Limits
    slots: Mapping[str, int]
    backlog: Mapping[str, int]
    max_body_bytes: int
    home: str
    """The same for all workers of one start of LangFlow."""
    repeats_harmless: bool
    pool: str
    takes_over: list[str]
    heartbeat_seconds: float
    stop_seconds: float
    v1_timeout_seconds: float
    database_wait_seconds: float
    """How long the backend proxy lets a connection wait for a primary."""
    direct_port: str | None
    """The database's port that bypasses PgBouncer."""
    lock_pool: str
    """PgBouncer's pool for the locks of knowledge bases. Empty without PgBouncer."""
    proxy_url: str
    shares_storage_keys: bool
    flows_s3_endpoint: str
    sharing: bool
    groups_claim: str
    admin_group: str
    memory_marker: str
    """The file by which the health agent says that the unit is above its threshold. Empty for a tenant."""
    drain_markers: tuple[Path, ...]
    control: Path
    """The file in which langflow-ha-runs stops the claims, or the runs."""
    runtime_directory: Path | None

    @classmethod
    def read(cls, environment: Mapping[str, str]) -> "Settings":
        get = environment.get
        suffix = f"@{tenant}" if (tenant := get("LANGFLOW_HA_TENANT")) else ""
        return cls(
            limits=Limits(
                component_cpu=float(get("LANGFLOW_HA_COMPONENT_CPU_SECONDS", Limits.component_cpu)),
                run_cpu=float(get("LANGFLOW_HA_RUN_CPU_SECONDS", Limits.run_cpu)),
                memory=int(get("LANGFLOW_HA_RUN_MEMORY_MEGABYTES", Limits.memory // MIB)) * MIB,
                blocked=float(get("LANGFLOW_HA_BLOCKED_SECONDS", Limits.blocked)),
                isolated_workers=int(get("LANGFLOW_HA_ISOLATED_WORKERS", Limits.isolated_workers)),
            ),
            slots={
                BACKGROUND: int(get("LANGFLOW_BACKGROUND_MAX_CONCURRENCY", 5)),
                WEBHOOK: int(get("LANGFLOW_HA_WEBHOOK_CONCURRENCY", 200)),
            },
            backlog={
                BACKGROUND: int(get("LANGFLOW_HA_BACKGROUND_BACKLOG", 10_000)),
                WEBHOOK: int(get("LANGFLOW_HA_WEBHOOK_BACKLOG", 10_000)),
            },
            max_body_bytes=int(get("LANGFLOW_HA_WEBHOOK_MAX_MEGABYTES", 50)) * MIB,
            home=get("PGAPPNAME") or uuid4().hex,
            repeats_harmless=get("LANGFLOW_HA_REPEAT_POLICY") == "without_side_effects",
            pool=get("LANGFLOW_HA_POOL", ""),
            takes_over=get("LANGFLOW_HA_TAKES_OVER_POOLS", "").replace(",", " ").split(),
            heartbeat_seconds=float(get("LANGFLOW_BACKGROUND_HEARTBEAT_INTERVAL_S", 2)),
            stop_seconds=float(get("LANGFLOW_HA_STOP_TIMEOUT", 300)),
            v1_timeout_seconds=float(get(V1_TIMEOUT) or 0),
            database_wait_seconds=float(get("LANGFLOW_HA_DATABASE_WAIT_SECONDS", 15)),
            direct_port=get("LANGFLOW_HA_DIRECT_PORT"),
            lock_pool=get(LOCK_POOL, ""),
            proxy_url=get(PROXY_URL, ""),
            shares_storage_keys=get("LANGFLOW_HA_SHARE_STORAGE_KEYS") == "true",
            flows_s3_endpoint=get("LANGFLOW_HA_FLOWS_S3_ENDPOINT", ""),
            sharing=get("LANGFLOW_HA_SHARING") != "false",
            groups_claim=get("LANGFLOW_HA_GROUPS_CLAIM", ""),
            admin_group=get("LANGFLOW_HA_ADMIN_GROUP", ""),
            memory_marker=get("LANGFLOW_HA_MEMORY_MARKER", ""),
            drain_markers=(Path("/etc/langflow/drained"), Path(f"/etc/langflow/drained{suffix}")),
            control=Path(f"/run/langflow-ha-runs{suffix}/orders.json"),
            runtime_directory=Path(runtime) if (runtime := get("RUNTIME_DIRECTORY")) else None,
        )


@cache
def settings() -> Settings:
    """Return the settings of this process."""
    return Settings.read(os.environ)


@cache
def directory() -> Path:
    """Return where the master and its workers meet. The master asks first, and its workers inherit the answer."""
    return settings().runtime_directory or Path(tempfile.mkdtemp(prefix="langflow-"))
