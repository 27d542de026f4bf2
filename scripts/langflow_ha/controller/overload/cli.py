"""`langflow-ha overload`: run the webhook receiver or check its configuration."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller.overload.config import DEFAULT_PATH, Config, read
from langflow_ha.controller.overload.receiver import Hook
from langflow_ha.controller.overload.receiver import serve as listen
from langflow_ha.node.lib.command import USAGE
from langflow_ha.node.lib.strict import ConfigError

app = typer.Typer(
    help="Add a prepared spare node when Alertmanager reports an overload.", no_args_is_help=True
)
File = Annotated[
    Path, typer.Option("--config", help="Configuration, written by playbooks/overload.yml.")
]


def _config(file: Path) -> Config:
    try:
        return read(file)
    except (ConfigError, OSError) as error:
        typer.echo(f"langflow-ha overload: {error}", err=True)
        raise typer.Exit(USAGE) from None


@app.command()
def check(file: File = DEFAULT_PATH) -> None:
    """Validate the configuration. Exit code 0: valid; 2: invalid."""
    _config(file)


@app.command()
def serve(file: File = DEFAULT_PATH) -> None:
    """Receive Alertmanager notifications until stopped (normally run by systemd)."""
    config = _config(file)
    listen(config, Hook(config)).serve_forever()
