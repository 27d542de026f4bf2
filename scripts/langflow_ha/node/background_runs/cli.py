"""The daemon's command line."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from langflow_ha.node.background_runs import config, daemon
from langflow_ha.node.lib import command


def main(argv: Sequence[str] | None = None) -> int:
    """Run the daemon and return the exit code."""
    return command.main("langflow-ha-runs", config.DEFAULT_PATH, config.load, _prepare, argv)


def _prepare(settings: config.Config) -> Callable[[], None]:
    # Not part of the configuration check, which runs before the secrets are on the node.
    secrets = config.load_secrets(Path(settings.secrets))
    return partial(daemon.run, settings, secrets)


if __name__ == "__main__":
    raise SystemExit(main())
