"""The options that narrow a look-up, or preview a change."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta
from typing import Annotated

import typer

COPYING_S = 3600.0
"""How long a command that copies files may take."""
_UNITS = {"m": "minutes", "h": "hours", "d": "days"}


def moment(text: str) -> str:
    """Return an age, or a date or time that is UTC unless it has an offset, in ISO 8601."""
    if age := re.fullmatch(r"([0-9]{1,5}) ?([mhd])", text):
        return (datetime.now(UTC) - timedelta(**{_UNITS[age[2]]: int(age[1])})).isoformat()
    try:
        found = datetime.fromisoformat(text)
    except ValueError:
        raise typer.BadParameter(
            f"{text!r} is no time; write an age such as 30m, 12h or 7d, or 2027-01-31 or '2027-01-31 18:00'"
        ) from None
    return found.replace(tzinfo=found.tzinfo or UTC).isoformat()


SinceOption = Annotated[
    str,
    typer.Option(callback=moment, help="An age such as 30m, 12h or 7d, or a date or time in UTC."),
]
LimitOption = Annotated[int, typer.Option(min=1, max=100_000, help="Show only the newest.")]
OwnerOption = Annotated[str, typer.Option(help="Only those of this user.")]
PreviewOption = Annotated[
    bool, typer.Option("--preview", help="Show what would change, and change nothing.")
]


def note_limit(count: int, limit: int) -> None:
    """Say that a list may be incomplete."""
    if count == limit:
        typer.echo(f"These are the newest {limit}. Raise --limit to see more.", err=True)


def note_preview(preview: bool) -> None:
    """Say that the results are not real."""
    if preview:
        typer.echo("This is a preview. Nothing was changed.", err=True)
