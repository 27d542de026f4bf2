"""`langflow-ha users`: add, import, list, show, disable, enable and promote accounts, and reset a password.

Exit codes: 0 success; 1 a change was refused; 2 wrong usage, bad input, or no node answers.
"""

from __future__ import annotations

import asyncio
import json
import secrets
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from getpass import getpass
from typing import Annotated, Any, BinaryIO
from uuid import uuid4

import typer

from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.options import (
    check_tenant,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import PreviewOption, note_preview
from langflow_ha.controller.terminal import print_columns, print_fields, progress
from langflow_ha.controller.users import accounts, files, identities, leaving
from langflow_ha.controller.users.remote import ask

app = typer.Typer(
    help="Manage LangFlow's accounts, their roles and passwords, and their links to single sign-on.",
    no_args_is_help=True,
)
app.add_typer(leaving.app)
app.add_typer(identities.app)
Names = Annotated[list[str], typer.Argument(help="User names or IDs.")]
PasswordOption = Annotated[
    typer.FileBinaryRead | None,
    typer.Option(help="Read the password from this file (- for stdin) instead of generating one."),
]
_HASHED_AT_ONCE = 48
_ALPHABET = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"
"""Without characters that look alike, because people type their first password."""


@app.command("list")
@targeted
def list_(target: Target) -> None:
    """List the accounts. Exit code 2: no node answers."""
    users = _ask(target, "list", [])
    if target.as_json:
        typer.echo(json.dumps({"users": users}, indent=2))
    else:
        print_columns([("user", "state", "role", "last login (UTC)"), *map(_listed, users)])


@app.command()
@targeted
def add(
    target: Target,
    users: Annotated[list[str], typer.Argument(help="User names.")],
    password_file: PasswordOption = None,
) -> None:
    """Add active accounts and print their generated passwords, once. Existing accounts stay as they are."""
    if password_file and len(users) > 1:
        raise typer.BadParameter(
            "is for one user; use `users import`", param_hint="--password-file"
        )
    passwords: dict[str, str] = {}
    for user in users:
        with files.reading(repr(user)):
            passwords[accounts.username(user)] = _password(password_file)
    results = _change(target, "add", passwords)
    raise typer.Exit(_report(target, results))


@app.command("import")
@targeted
def import_(
    target: Target,
    file: Annotated[typer.FileBinaryRead, typer.Argument(help="A CSV file, or - for stdin.")],
    column: files.ColumnOption = "",
) -> None:
    """Add the accounts of a CSV file with the columns username and, optionally, password and teams. A bad line stops it all."""
    with files.reading(getattr(file, "name", "stdin")):
        sheet = files.read(file.read(), column)
    ignored = f"; ignoring {', '.join(map(repr, sheet.ignored))}" if sheet.ignored else ""
    typer.echo(f"Reading {' and '.join(map(repr, sheet.used))}{ignored}.", err=True)
    results = _change(target, "add", sheet.passwords)
    # The passwords come first, because they are printed only once.
    code = _report(target, results)
    refused = {user["username"] for user in results if user["result"] == "refused"}
    if members := [(team, user) for team, user in sheet.members if user not in refused]:
        added = sum(row["result"] == "added" for row in target.ask("fill-teams", members=members))
        typer.echo(f"Teams: {added} of {len(members)} memberships are new.", err=True)
    raise typer.Exit(code)


@app.command("demote", help="Take the superuser's role away. Exit code 1: a change was refused.")
@app.command(
    "promote",
    help="Make users superusers, who can run any code. Exit code 1: a change was refused.",
)
@app.command("enable", help="Enable accounts again. Exit code 1: a change was refused.")
@app.command(
    "disable",
    help="Block accounts with their sessions and API keys; their data stays. Exit code 1: a change was refused.",
)
@targeted
def switch(
    target: Target,
    context: typer.Context,
    users: Names,
    preview: PreviewOption = False,
) -> None:
    """Disable, enable, promote or demote accounts, depending on the command's name."""
    requests = [{"username": user, "preview": preview} for user in users]
    code = _report(target, _ask(target, str(context.info_name), requests))
    note_preview(preview)
    raise typer.Exit(code)


@app.command()
@targeted
def show(target: Target, user: Annotated[str, typer.Argument(help="User name or ID.")]) -> None:
    """Show what an account has, and what other systems use of it."""
    (found,) = target.ask("show-user", name=user)
    if target.as_json:
        typer.echo(json.dumps({"user": found}, indent=2))
    else:
        entry_points = found.pop("entry_points")
        print_fields(found)
        _print_entry_points("A disable stops:", entry_points)


@app.command("reset-password")
@targeted
def reset_password(
    target: Target,
    user: Annotated[str, typer.Argument(help="User name or ID.")],
    password_file: PasswordOption = None,
    revoke_keys: Annotated[
        bool, typer.Option("--revoke-keys", help="Revoke all of the user's API keys too.")
    ] = False,
) -> None:
    """Set a new password, print it, end the user's logins, and name their API keys. The administrator gets the vault's password back. Exit code 1: refused."""
    passwords = {user: _password(password_file)}
    results = _change(target, "reset-password", passwords, revoke=revoke_keys)
    raise typer.Exit(_report(target, results))


def _password(file: BinaryIO | None) -> str:
    if not file:
        return ""
    with files.reading("--password-file"):
        text = getpass() if file.isatty() else files.decode(file.read())
        return accounts.password(text.rstrip("\r\n"))


def _change(
    target: Target, verb: str, passwords: Mapping[str, str], **more: bool
) -> list[dict[str, Any]]:
    requests = [
        {
            "id": str(uuid4()),
            "username": user,
            "password": given or "".join(secrets.choice(_ALPHABET) for _ in range(20)),
            "generated": not given,
            **more,
        }
        for user, given in passwords.items()
    ]
    if verb == "add" and len(requests) > _HASHED_AT_ONCE:
        _hash_in_parts(target, requests)
    results = _ask(target, verb, requests)
    for request, result in zip(requests, results, strict=True):
        if request["generated"] and result["result"] in ("added", "reset"):
            result["password"] = request["password"]
    return results


def _hash_in_parts(target: Target, requests: Sequence[dict[str, Any]]) -> None:
    """The hashes take nearly all of the time. The accounts are then added in one transaction."""
    by_id = {request["id"]: request for request in requests}
    with progress("Hashing the passwords", len(requests)) as advance:
        for start in range(0, len(requests), _HASHED_AT_ONCE):
            part = requests[start : start + _HASHED_AT_ONCE]
            for user in _ask(target, "hash", part):
                by_id[user["id"]]["hash"] = user["password"]
            advance(start + len(part))


def _ask(target: Target, verb: str, users: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    check_tenant(target.tenant)
    try:
        return asyncio.run(ask(target.site, SshRemote(), verb, users, target.tenant))
    except NoAnswer as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from None


def _report(target: Target, results: Sequence[Mapping[str, Any]]) -> int:
    """Print the results, and return the exit code."""
    if target.as_json:
        typer.echo(json.dumps({"users": results}, indent=2))
    else:
        secret = f"tenant-{target.tenant}-superuser" if target.tenant else "superuser"
        hints = {"restored": f"`langflow-ha secrets show {secret}` prints the password"}
        rows = []
        for user in results:
            detail = user.get("password") or user.get("reason") or hints.get(user["result"], "")
            rows.append((user["username"], user["result"], detail))
        print_columns(rows)
        _print_keys([key for user in results for key in user.get("api_keys", ())])
        for user in results:
            _print_entry_points(f"Stopped with {user['username']}:", user.get("stopped", ()))
    return int(any(user["result"] == "refused" for user in results))


def _print_entry_points(title: str, found: Sequence[Mapping[str, str]]) -> None:
    if found:
        print_columns([("",), (title,)])
        print_columns([(f"  {each['kind']}", each["name"]) for each in found])


def _print_keys(keys: Sequence[Mapping[str, Any]]) -> None:
    if keys:
        rows = [(key["name"] or key["id"], key["state"], _time(key["last_used"])) for key in keys]
        typer.echo()
        print_columns([("API key", "state", "last use (UTC)"), *rows])
    if any(key["state"] == "valid" for key in keys):
        typer.echo("The valid keys still work. To revoke them, repeat this with --revoke-keys.")


def _time(moment: str | None) -> str:
    return f"{datetime.fromisoformat(moment).astimezone(UTC):%Y-%m-%d %H:%M}" if moment else "never"


def _listed(user: Mapping[str, Any]) -> tuple[str, ...]:
    return (
        user["username"],
        "active" if user["active"] else "disabled",
        "kit" if user["kit"] else "superuser" if user["superuser"] else "user",
        _time(user["last_login"]),
    )
