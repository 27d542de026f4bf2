"""`langflow-ha users`: add, import, list, disable and enable accounts, and reset a password.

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

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.options import (
    InventoryOption,
    JsonOption,
    LabOption,
    TenantOption,
    VaultOption,
    check_tenant,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.site.target import Target
from langflow_ha.controller.terminal import print_columns
from langflow_ha.controller.users import accounts, files, identities
from langflow_ha.controller.users.remote import ask

app = typer.Typer(
    help="Add, list, disable or enable LangFlow's accounts, reset passwords, and link accounts to single sign-on.",
    no_args_is_help=True,
)
app.add_typer(identities.app)
Names = Annotated[list[str], typer.Argument(help="User names.")]
PasswordOption = Annotated[
    typer.FileBinaryRead | None,
    typer.Option(help="Read the password from this file (- for stdin) instead of generating one."),
]
_ALPHABET = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"
"""Without characters that look alike, because people type their first password."""


@app.command("list")
def list_(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """List the accounts. Exit code 2: no node answers."""
    users = _ask(site_or_exit(name, inventory, vault_password_file), "list", [], tenant)
    if as_json:
        typer.echo(json.dumps({"users": users}, indent=2))
    else:
        print_columns([("user", "state", "role", "last login (UTC)"), *map(_listed, users)])


@app.command()
def add(
    users: Names,
    password_file: PasswordOption = None,
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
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
    results = _change(site_or_exit(name, inventory, vault_password_file), "add", passwords, tenant)
    raise typer.Exit(_report(results, tenant, as_json))


@app.command("import")
def import_(
    file: Annotated[typer.FileBinaryRead, typer.Argument(help="A CSV file, or - for stdin.")],
    column: files.ColumnOption = "",
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Add the accounts of a CSV file with the columns username and, optionally, password and teams. A bad line stops it all."""
    with files.reading(getattr(file, "name", "stdin")):
        sheet = files.read(file.read(), column)
    ignored = f"; ignoring {', '.join(map(repr, sheet.ignored))}" if sheet.ignored else ""
    typer.echo(f"Reading {' and '.join(map(repr, sheet.used))}{ignored}.", err=True)
    site = site_or_exit(name, inventory, vault_password_file)
    results = _change(site, "add", sheet.passwords, tenant)
    # The passwords come first, because they are printed only once.
    code = _report(results, tenant, as_json)
    refused = {user["username"] for user in results if user["result"] == "refused"}
    if members := [(team, user) for team, user in sheet.members if user not in refused]:
        target = Target(name, inventory, vault_password_file, tenant, as_json)
        added = sum(row["result"] == "added" for row in target.ask("fill-teams", members=members))
        typer.echo(f"Teams: {added} of {len(members)} memberships are new.", err=True)
    raise typer.Exit(code)


@app.command("enable", help="Enable accounts again. Exit code 1: a change was refused.")
@app.command(
    "disable",
    help="Block accounts with their sessions and API keys; their data stays. Exit code 1: a change was refused.",
)
def switch(
    context: typer.Context,
    users: Names,
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Disable or enable accounts, depending on the command's name."""
    site = site_or_exit(name, inventory, vault_password_file)
    requests = [{"username": user} for user in users]
    raise typer.Exit(_report(_ask(site, str(context.info_name), requests, tenant), tenant, as_json))


@app.command("reset-password")
def reset_password(
    user: Annotated[str, typer.Argument(help="User name.")],
    password_file: PasswordOption = None,
    revoke_keys: Annotated[
        bool, typer.Option("--revoke-keys", help="Revoke all of the user's API keys too.")
    ] = False,
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Set a new password, print it, end the user's logins, and name their API keys. The administrator gets the vault's password back. Exit code 1: refused."""
    passwords = {user: _password(password_file)}
    site = site_or_exit(name, inventory, vault_password_file)
    results = _change(site, "reset-password", passwords, tenant, revoke=revoke_keys)
    raise typer.Exit(_report(results, tenant, as_json))


def _password(file: BinaryIO | None) -> str:
    if not file:
        return ""
    with files.reading("--password-file"):
        text = getpass() if file.isatty() else files.decode(file.read())
        return accounts.password(text.rstrip("\r\n"))


def _change(
    site: Site, verb: str, passwords: Mapping[str, str], tenant: str, **more: bool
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
    results = _ask(site, verb, requests, tenant)
    for request, result in zip(requests, results, strict=True):
        if request["generated"] and result["result"] in ("added", "reset"):
            result["password"] = request["password"]
    return results


def _ask(
    site: Site, verb: str, users: Sequence[Mapping[str, Any]], tenant: str
) -> list[dict[str, Any]]:
    check_tenant(tenant)
    try:
        return asyncio.run(ask(site, SshRemote(), verb, users, tenant))
    except NoAnswer as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from None


def _report(results: Sequence[Mapping[str, Any]], tenant: str, as_json: bool) -> int:
    """Print the results, and return the exit code."""
    if as_json:
        typer.echo(json.dumps({"users": results}, indent=2))
    else:
        secret = f"tenant-{tenant}-superuser" if tenant else "superuser"
        hints = {"restored": f"`langflow-ha secrets show {secret}` prints the password"}
        rows = []
        for user in results:
            detail = user.get("password") or user.get("reason") or hints.get(user["result"], "")
            rows.append((user["username"], user["result"], detail))
        print_columns(rows)
        _print_keys([key for user in results for key in user.get("api_keys", ())])
    return int(any(user["result"] == "refused" for user in results))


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
