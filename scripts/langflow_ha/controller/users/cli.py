"""`langflow-ha users`: add, import, list, disable and enable accounts, and reset a password.

Exit codes: 0 success; 1 a change was refused; 2 wrong usage, bad input, or no node answers.
"""

from __future__ import annotations

import asyncio
import json
import secrets
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from getpass import getpass
from typing import Annotated, Any, BinaryIO
from uuid import uuid4

import typer

from langflow_ha.controller.filters.tenants import NAME_RULE, is_name
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.users import accounts, files
from langflow_ha.controller.users.accounts import BadInput
from langflow_ha.controller.users.remote import NoAnswer, ask

app = typer.Typer(
    help="Add, list, disable or enable LangFlow's accounts, and reset passwords.",
    no_args_is_help=True,
)
Names = Annotated[list[str], typer.Argument(help="User names.")]
TenantOption = Annotated[str, typer.Option(help="A tenant, instead of the default instance.")]
JsonOption = Annotated[bool, typer.Option("--json", help="Print JSON.")]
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
        _print([("user", "state", "role", "last login (UTC)"), *map(_listed, users)])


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
        with _reading(repr(user)):
            passwords[accounts.username(user)] = _password(password_file)
    _change(site_or_exit(name, inventory, vault_password_file), "add", passwords, tenant, as_json)


@app.command("import")
def import_(
    file: Annotated[typer.FileBinaryRead, typer.Argument(help="A CSV file, or - for stdin.")],
    column: Annotated[
        str, typer.Option(help="Title of the column with the user names, if it is not found.")
    ] = "",
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Add the accounts of a CSV file with the columns username and, optionally, password. A bad line stops it all."""
    with _reading(getattr(file, "name", "stdin")):
        sheet = files.read(file.read(), column)
    ignored = f"; ignoring {', '.join(map(repr, sheet.ignored))}" if sheet.ignored else ""
    typer.echo(f"Reading {' and '.join(map(repr, sheet.used))}{ignored}.", err=True)
    site = site_or_exit(name, inventory, vault_password_file)
    _change(site, "add", sheet.passwords, tenant, as_json)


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
    _report(_ask(site, str(context.info_name), requests, tenant), tenant, as_json)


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
    _change(site, "reset-password", passwords, tenant, as_json, revoke=revoke_keys)


@contextmanager
def _reading(source: str) -> Iterator[None]:
    try:
        yield
    except BadInput as error:
        for line in str(error).splitlines():
            typer.secho(f"error: {source}: {line}", fg="red", err=True)
        typer.echo("Nothing was changed.", err=True)
        raise typer.Exit(2) from None


def _password(file: BinaryIO | None) -> str:
    if not file:
        return ""
    with _reading("--password-file"):
        text = getpass() if file.isatty() else files.decode(file.read())
        return accounts.password(text.rstrip("\r\n"))


def _change(
    site: Site, verb: str, passwords: Mapping[str, str], tenant: str, as_json: bool, **more: bool
) -> None:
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
    _report(results, tenant, as_json)


def _ask(
    site: Site, verb: str, users: Sequence[Mapping[str, Any]], tenant: str
) -> list[dict[str, Any]]:
    if tenant and not is_name(tenant):
        raise typer.BadParameter(f"{tenant!r} is not {NAME_RULE}", param_hint="--tenant")
    try:
        return asyncio.run(ask(site, SshRemote(), verb, users, tenant))
    except NoAnswer as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from None


def _report(results: Sequence[Mapping[str, Any]], tenant: str, as_json: bool) -> None:
    if as_json:
        typer.echo(json.dumps({"users": results}, indent=2))
    else:
        secret = f"tenant-{tenant}-superuser" if tenant else "superuser"
        hints = {"restored": f"`langflow-ha secrets show {secret}` prints the password"}
        rows = []
        for user in results:
            detail = user.get("password") or user.get("reason") or hints.get(user["result"], "")
            rows.append((user["username"], user["result"], detail))
        _print(rows)
        _print_keys([key for user in results for key in user.get("api_keys", ())])
    raise typer.Exit(int(any(user["result"] == "refused" for user in results)))


def _print_keys(keys: Sequence[Mapping[str, Any]]) -> None:
    if keys:
        rows = [(key["name"] or key["id"], key["state"], _time(key["last_used"])) for key in keys]
        typer.echo()
        _print([("API key", "state", "last use (UTC)"), *rows])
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


def _print(rows: Sequence[Sequence[str]]) -> None:
    """Align the columns. Unlike a rich table, this never wraps or truncates a password."""
    # Users can rename themselves: no escape sequence may take effect.
    rows = [["".join(filter(str.isprintable, cell)) for cell in row] for row in rows]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        line = "  ".join(map(str.ljust, row, widths)).rstrip()
        # A name that the terminal cannot encode must not lose the passwords.
        typer.echo(line.encode(sys.stdout.encoding, "backslashreplace").decode(sys.stdout.encoding))
