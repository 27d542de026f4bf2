"""`langflow-ha files`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

import typer

from langflow_ha.controller.tickets import deleted

app = typer.Typer(help="Restore the files that users have deleted.", no_args_is_help=True)
deleted.add_commands(app, "file", "file")
