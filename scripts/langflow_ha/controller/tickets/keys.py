"""`langflow-ha keys`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from getpass import getpass
from hashlib import sha256
from typing import Annotated, BinaryIO

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import OwnerOption, PreviewOption, note_preview
from langflow_ha.controller.users import files

app = typer.Typer(help="Find and revoke the users' API keys.", no_args_is_help=True)
KeyArgument = Annotated[str, typer.Argument(help="The key's name or ID.")]
FileOption = Annotated[
    typer.FileBinaryRead | None,
    typer.Option(help="Find the key by its text, which is in this file (- for stdin or a prompt)."),
]


def _digest(file: BinaryIO | None) -> str:
    """Only the hash leaves this machine."""
    if not file:
        return ""
    with files.reading("--key-file"):
        text = getpass("API key: ") if file.isatty() else files.decode(file.read())
    return sha256(text.strip().encode()).hexdigest()


@app.command("list")
@targeted
def list_(
    target: Target, key: KeyArgument = "", owner: OwnerOption = "", key_file: FileOption = None
) -> None:
    """List the API keys with their owners and last use."""
    target.show("keys", target.ask("list-keys", key=key, owner=owner, digest=_digest(key_file)))


@app.command()
@targeted
def revoke(
    target: Target,
    key: KeyArgument = "",
    owner: OwnerOption = "",
    key_file: FileOption = None,
    preview: PreviewOption = False,
) -> None:
    """Revoke one API key for good, at once on every node. Exit code 1: no key or several keys match."""
    if not (key or key_file):
        raise typer.BadParameter("give the key's name or ID, or --key-file")
    request = {"key": key, "owner": owner, "digest": _digest(key_file), "preview": preview}
    target.show("keys", target.ask("revoke-key", **request))
    note_preview(preview)
