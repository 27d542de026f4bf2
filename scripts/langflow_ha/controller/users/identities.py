"""The commands of `langflow-ha users` that link accounts to the identities of single sign-on."""

from __future__ import annotations

from typing import Annotated

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.users import files

app = typer.Typer()


@app.command()
@targeted
def identities(target: Target) -> None:
    """List the accounts that single sign-on knows, with the provider's ID of each."""
    target.show("identities", target.ask("list-identities"))


@app.command()
@targeted
def link(
    target: Target,
    file: Annotated[
        typer.FileBinaryRead,
        typer.Argument(help="A CSV file with the columns username and identity, or - for stdin."),
    ],
    column: files.ColumnOption = "",
    identity_column: Annotated[
        str, typer.Option(help="Title of the column with the provider's IDs.")
    ] = "identity",
    apply: Annotated[bool, typer.Option("--apply", help="Link them, after the preview.")] = False,
) -> None:
    """Show which identity would sign in to which existing account, and link them with --apply. Exit code 1: refused."""
    with files.reading(getattr(file, "name", "stdin")):
        pairs = files.identities(file.read(), column, identity_column)
    target.show("identities", target.ask("link", pairs=pairs, preview=not apply))
    if not apply:
        typer.echo("This is a preview. Repeat it with --apply.", err=True)


@app.command()
@targeted
def unlink(
    target: Target,
    user: Annotated[str, typer.Argument(help="User name.")],
) -> None:
    """Take an account's identity away. Its next sign-in makes a new account."""
    target.show("identities", target.ask("unlink", name=user))
