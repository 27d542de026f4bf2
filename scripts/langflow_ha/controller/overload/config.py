"""The receiver's configuration: one strictly validated JSON file, which holds the token."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.lib.strict import ConfigError, build, read_json

DEFAULT_PATH = Path("/etc/langflow-ha/overload.json")
SHORTEST_TOKEN = 24


@dataclass(frozen=True, slots=True)
class Config:
    """The receiver's settings.

    `preflight` checks whether the site can take a spare, `command` deploys the inventory's new nodes, and `groups` lists the groups that a spare
    joins. On a site with `pools`, it also joins the pool that is full.
    """

    listen_address: str
    port: int
    certificate: str
    key: str
    token: str
    cooldown_minutes: int
    spares: tuple[str, ...]
    groups: tuple[str, ...]
    inventory_file: str
    preflight: tuple[str, ...]
    command: tuple[str, ...]
    state_directory: str
    pools: tuple[str, ...] = ()


def read(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    raw = read_json(path)
    # Only a site with pools has this key.
    config: Config = build(Config, {"pools": [], **raw} if isinstance(raw, dict) else raw)
    if len(config.token) < SHORTEST_TOKEN:
        # Omit the value, because the message is logged.
        raise ConfigError("token", "", f"is shorter than {SHORTEST_TOKEN} characters")
    if config.cooldown_minutes < 1:
        raise ConfigError("cooldown_minutes", config.cooldown_minutes, "must be 1 or more")
    for key in ("spares", "groups", "preflight", "command"):
        if not getattr(config, key):
            raise ConfigError(key, [], "must not be empty")
    return config
