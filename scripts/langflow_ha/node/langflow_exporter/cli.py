"""The daemon's command line."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from langflow_ha.node.langflow_exporter import config, daemon
from langflow_ha.node.lib import command
from langflow_ha.node.lib.strict import load


def main(argv: Sequence[str] | None = None) -> int:
    """Run the daemon; returns the exit code."""
    return command.main("langflow-ha-exporter", config.DEFAULT_PATH, config.load, _prepare, argv)


def _prepare(settings: config.Config) -> Callable[[], None]:
    # Not part of the configuration check, which runs before the secrets are on the node.
    secrets = load(config.Secrets, Path(settings.secrets))
    return partial(daemon.run, settings, secrets)


if __name__ == "__main__":
    raise SystemExit(main())
