"""The commands `deleted`, `restore` and `purge`, which `flows` and `files` share."""

from __future__ import annotations

from typing import Annotated

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import (
    COPYING_S,
    LimitOption,
    OwnerOption,
    PreviewOption,
    note_limit,
    note_preview,
)
from langflow_ha.inside.state.deleted import DAYS

Name = Annotated[str, typer.Argument(help="Its name or ID.")]


def add_commands(app: typer.Typer, subject: str, what: str) -> None:
    """`subject` is "flow" or "file", and `what` names it in the help."""

    @app.command(help=f"List each {what} that was deleted in the last {DAYS} days.")
    @targeted
    def deleted(
        target: Target,
        text: Annotated[str, typer.Argument(help="A part of its name or ID.")] = "",
        owner: OwnerOption = "",
        limit: LimitOption = 100,
    ) -> None:
        found = target.ask("list-deleted", subject=subject, text=text, owner=owner, limit=limit)
        target.show(f"{subject}s", found)
        note_limit(len(found), limit)

    @app.command("purge", help=f"Delete a deleted {what} for good. Exit code 1: several match.")
    @app.command(
        "restore",
        help=f"Bring a deleted {what} back with its ID. Exit code 1: none or several match.",
    )
    @targeted
    def change(
        target: Target,
        context: typer.Context,
        name: Name,
        owner: OwnerOption = "",
        preview: PreviewOption = False,
    ) -> None:
        request = {"subject": subject, "name": name, "owner": owner, "preview": preview}
        target.show(f"{subject}s", target.ask(str(context.info_name), timeout=COPYING_S, **request))
        note_preview(preview)
