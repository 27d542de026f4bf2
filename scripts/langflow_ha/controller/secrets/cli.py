"""`langflow-ha secrets`: generate, rotate, import and show the secrets of a site."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Annotated, Any

import typer
import yaml

from langflow_ha.controller.filters.tenants import secret_kind
from langflow_ha.controller.secrets.catalogue import ROOT_USER, full_name, rotated_together
from langflow_ha.controller.secrets.init import (
    create_password_file,
    init_secrets,
    link_to_peer,
    paths,
    set_secret,
)
from langflow_ha.controller.secrets.rotation import (
    WITH_A_PAUSE,
    RotationError,
    all_rotatable,
    forget,
    playbook,
    read_pending,
    rotate_secrets,
)
from langflow_ha.controller.secrets.tenants import tenant_names
from langflow_ha.controller.secrets.vault import Vault, VaultError
from langflow_ha.controller.site.peer import locate
from langflow_ha.controller.site.secret_forms import PREVIOUS

app = typer.Typer(
    help="Generate, rotate, import and show the secrets of a site.", no_args_is_help=True
)

InventoryOption = Annotated[
    Path,
    typer.Option(
        "--inventory", "-i", envvar="ANSIBLE_INVENTORY", help="Inventory directory of the site."
    ),
]
PasswordOption = Annotated[
    Path,
    typer.Option(
        "--vault-password-file",
        envvar="ANSIBLE_VAULT_PASSWORD_FILE",
        help="File with the vault password, or a script that prints it.",
    ),
]


def _settings(inventory: Path) -> dict[str, Any]:
    """Return what the inventory sets for all hosts, as it is written there."""
    main = inventory / "group_vars" / "all" / "main.yml"
    values = yaml.safe_load(main.read_text("utf-8")) if main.exists() else None
    return dict(values or {})


def _fail(message: str) -> typer.Exit:
    typer.secho(f"error: {message}", fg="red", err=True)
    return typer.Exit(1)


def _tenants(inventory: Path, vault_password_file: Path) -> list[str]:
    """Return the tenants' names. An inventory that is not filled in yet still gets the site's secrets."""
    if not inventory.is_dir() or not vault_password_file.is_file():
        return []
    try:
        return tenant_names(inventory, vault_password_file)
    except ValueError as error:
        typer.secho(f"warning: no secrets are created for tenants: {error}", fg="yellow", err=True)
        return []


@app.command()
def init(
    inventory: InventoryOption,
    vault_password_file: PasswordOption,
    site_name: Annotated[
        str, typer.Option(help="Name in the CA certificate; default: site_name of the inventory.")
    ] = "",
    rotate: Annotated[
        list[str] | None,
        typer.Option(
            help="Replace this secret immediately (repeatable). Only for a site that is not running yet."
        ),
    ] = None,
    create_vault_password_file: Annotated[
        bool, typer.Option(help="Create the vault password file (0600) if it does not exist.")
    ] = False,
) -> None:
    """Generate the missing secrets of the site and its tenants, and its CA. Existing secrets are kept, unless named by --rotate.

    A site with `peer_inventory` and no vault gets links to the other site's vault and CA.
    """
    try:
        names = rotated_together([full_name(name) for name in rotate or []])
        if create_vault_password_file and create_password_file(vault_password_file):
            typer.echo(
                f"made {vault_password_file}: keep a copy, because the vault cannot be opened without it"
            )
        settings = _settings(inventory)
        if peer := settings.get("peer_inventory"):
            if not (peer_dir := locate(inventory, str(peer))).is_dir():
                raise _fail(
                    f"peer_inventory = {peer}: {peer_dir} is not a directory; "
                    "name the other site's inventory directory, relative to this one"
                )
            for path in link_to_peer(inventory, peer_dir):
                typer.echo(f"{path}: linked to {path.readlink()}")
        site = site_name or str(settings.get("site_name", "langflow"))
        tenants = _tenants(inventory, vault_password_file)
        outcome = init_secrets(inventory, vault_password_file, site, names, tenants)
    except (VaultError, NotADirectoryError, KeyError) as error:
        raise _fail(str(error.args[0])) from error
    vault_file, ca_file = paths(inventory)
    typer.echo(
        f"{vault_file}: {len(outcome.created)} made, {len(outcome.rotated)} rotated, "
        f"{len(outcome.kept)} kept"
    )
    if outcome.certificate_written:
        typer.echo(f"{ca_file}: new CA certificate")
    for name in outcome.rotated:
        if name == "secret_langflow_secret_key" or secret_kind(name) == "key":
            typer.secho(
                f"LangFlow encrypts stored credentials with {name}: what users saved "
                "under the old key can no longer be read.",
                fg="yellow",
            )


@app.command()
def show(
    name: Annotated[
        str,
        typer.Argument(
            help="Secret, in full or short: superuser, valkey, tenant-acme-superuser, …"
        ),
    ],
    inventory: InventoryOption,
    vault_password_file: PasswordOption,
) -> None:
    """Print one secret and nothing else, for use in a shell: `$(langflow-ha secrets show …)`."""
    try:
        variable = full_name(name)
        value = Vault(paths(inventory)[0], vault_password_file).read().get(variable)
    except (VaultError, KeyError) as error:
        raise _fail(str(error.args[0])) from error
    if not value and variable == ROOT_USER:
        raise _fail(f"{variable} is not in the vault; `secrets rotate store-root` generates it")
    if not value:
        raise _fail(f"{variable} is not in the vault; run `langflow-ha secrets init` first")
    typer.echo(str(value))


@app.command("set")
def set_(
    name: Annotated[str, typer.Argument(help="Secret, in full or short: langflow-secret-key, …")],
    inventory: InventoryOption,
    vault_password_file: PasswordOption,
    from_file: Annotated[
        Path | None,
        typer.Option(help="File with the value, or `-` for stdin. The value is never an argument."),
    ] = None,
    earlier: Annotated[
        bool, typer.Option("--previous", help="Restore the value that the last `set` replaced.")
    ] = False,
) -> None:
    """Import a secret, such as the key of a LangFlow that is migrating into the cluster.

    The replaced value stays in the vault as previous_<name>.
    """
    if (from_file is None) is not earlier:
        raise _fail("give one of --from-file and --previous")
    try:
        variable = full_name(name)
        value = None
        if from_file is not None:
            text = sys.stdin.read() if str(from_file) == "-" else from_file.read_text("utf-8")
            value = text.strip()
        changed = set_secret(inventory, vault_password_file, variable, value)
    except (OSError, VaultError, KeyError, ValueError) as error:
        raise _fail(str(error) if isinstance(error, OSError) else str(error.args[0])) from error
    vault_file = paths(inventory)[0]
    if changed:
        typer.echo(f"{vault_file}: {variable} set, the old value kept as {PREVIOUS}{variable}")
    else:
        typer.echo(f"{vault_file}: {variable} has this value already")


@app.command()
def rotate(
    inventory: InventoryOption,
    vault_password_file: PasswordOption,
    names: Annotated[
        list[str] | None,
        typer.Argument(help="Secrets, in full or short: database, valkey, store, superuser, …"),
    ] = None,
    every: Annotated[
        bool, typer.Option("--all", help="Every secret that can change under load.")
    ] = False,
    check: Annotated[bool, typer.Option("--check", help="Only show what would change.")] = False,
) -> None:
    """Generate new values for secrets of a running site, and print the playbook that deploys them.

    The nodes also accept the old values until that playbook finishes. Without a name, report any unfinished rotation.
    """
    try:
        if not names and not every:
            unfinished = read_pending(inventory, vault_password_file)
            typer.echo(
                f"not ended: {', '.join(unfinished)}; run {playbook(unfinished)}"
                if unfinished
                else "no rotation is under way"
            )
            return
        settings = _settings(inventory)
        selected = all_rotatable(settings) if every else [full_name(name) for name in names or []]
        rotation = rotate_secrets(inventory, vault_password_file, selected, settings, dry_run=check)
    except (VaultError, RotationError, KeyError) as error:
        raise _fail(str(error.args[0])) from error
    action = "would get a new value" if check else "new value"
    for name in rotation.names:
        pause = ", with a pause: docs/secrets.md" if name in WITH_A_PAUSE else ""
        typer.echo(f"{name}: {action}{pause}")
    if not check:
        typer.echo(f"next: ansible-playbook -i {inventory} {playbook(rotation.names)}")


@app.command("forget")
def forget_(inventory: InventoryOption, vault_password_file: PasswordOption) -> None:
    """Delete the old values of a rotation from the vault. The playbook does this once no node accepts them."""
    try:
        names = forget(inventory, vault_password_file)
    except VaultError as error:
        raise _fail(str(error.args[0])) from error
    typer.echo(
        f"changed: deleted the previous values of {', '.join(names)}"
        if names
        else "no previous value to delete"
    )
