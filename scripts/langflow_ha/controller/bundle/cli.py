"""`langflow-ha bundle`: build, import and list the artefacts that nodes install from."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from datetime import date
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha import INSTALLED
from langflow_ha.controller.bundle import archive as archives
from langflow_ha.controller.bundle import (
    artefacts,
    collector,
    components,
    core_tests,
    langflow,
    minio,
    oauth2_proxy,
    opener,
    platforms,
    playbook,
    release,
    site_lock,
    stock_lock,
    victorialogs,
)
from langflow_ha.controller.bundle import inventory as inventories
from langflow_ha.controller.bundle import versions as version_rules
from langflow_ha.controller.bundle.migrations import (
    UnknownRevisionError,
    breaking_changes,
    heads,
    pending,
)
from langflow_ha.controller.bundle.site_packages import REQUIREMENTS, SitePackages
from langflow_ha.controller.bundle.steps import BuildError
from langflow_ha.controller.containers.model import LabError

app = typer.Typer(
    help="The artefacts that nodes install from, built once under .artefacts/.",
    no_args_is_help=True,
)

InventoryOption = Annotated[
    Path | None,
    typer.Option(
        "--inventory",
        "-i",
        help="Inventory of a site with its own locks or packages; default: ANSIBLE_INVENTORY.",
    ),
]
VersionOption = Annotated[
    str, typer.Option(help=f"LangFlow version; default: the inventory's, or {langflow.VERSION}.")
]
BeforeOption = Annotated[
    str, typer.Option(help="Lock LangFlow from files uploaded before this date, as 2026-11-01.")
]
PreOption = Annotated[bool, typer.Option("--pre", help="Allow a pre-release, such as 1.13.1rc0.")]


@contextmanager
def _errors() -> Iterator[None]:
    try:
        yield
    except (BuildError, LabError, opener.OpenError, OSError, ValueError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(1) from error


def _say(text: str) -> None:
    typer.echo(f"bundle: {text}")


def _warn_of_flaws(version: str) -> None:
    for flaw in version_rules.flaws(version):
        typer.secho(f"warning: {flaw}", fg="yellow", err=True)


def _known(systems: list[str], known: Collection[str] = platforms.SYSTEMS) -> list[str]:
    for system in systems:
        if system not in known:
            raise ValueError(f"--os {system!r}: use one of {', '.join(known)}")
    return systems


def _site(inventory: Path | None) -> tuple[str, SitePackages | None]:
    """Return the LangFlow version and the site's packages.

    ANSIBLE_INVENTORY is used only if that site has locks, because stock LangFlow may be built before the inventory
    is filled in.
    """
    if inventory:
        return inventories.read(inventory)
    if named := os.environ.get("ANSIBLE_INVENTORY"):
        try:
            version, site = inventories.read(Path(named))
        except inventories.InventoryError as error:
            typer.secho(f"warning: ignoring ANSIBLE_INVENTORY: {error}", fg="yellow", err=True)
        else:
            if site.has_locks:
                return version, site
    return langflow.VERSION, None


@app.command()
def build(
    systems: Annotated[
        list[str] | None,
        typer.Option(
            "--os", help="debian13, debian12, debian14 or ubuntu26 (repeatable); default: debian13."
        ),
    ] = None,
    only: Annotated[
        list[str] | None,
        typer.Option(help="Build only langflow, minio, logs, traces or sso (repeatable)."),
    ] = None,
    logs: Annotated[
        bool, typer.Option(help="Also build VictoriaLogs, for central_logs sites.")
    ] = False,
    traces: Annotated[
        bool, typer.Option(help="Also build the collector, for traces_enabled sites.")
    ] = False,
    version: VersionOption = "",
    inventory: InventoryOption = None,
) -> None:
    """Build missing artefacts. Existing ones with a valid checksum are kept."""
    started = time.monotonic()
    with _errors():
        selected = _known(systems or ["debian13"])
        parts = set(only or ("langflow", "minio"))
        if unknown := parts - {"langflow", "minio", "logs", "traces", "sso"}:
            raise ValueError(f"--only {min(unknown)!r}: use langflow, minio, logs, traces or sso")
        if "langflow" in parts:
            default, site = _site(inventory)
            _warn_of_flaws(version or default)
            for system in selected:
                langflow.build(system, _say, version or default, site)
        if "minio" in parts:
            minio.build(_say)
        if logs or "logs" in parts:
            victorialogs.build(_say)
        if traces or "traces" in parts:
            collector.build(_say)
        if "sso" in parts:
            oauth2_proxy.build(_say)
    _say(f"done after {time.monotonic() - started:.0f} s")


def _named(inventory: Path | None) -> Path | None:
    named = inventory or os.environ.get("ANSIBLE_INVENTORY")
    return Path(named) if named else None


def _check_request(version: str, before: str, pre: bool) -> None:
    version_rules.check(version, pre=pre)
    try:
        valid = not before or date.fromisoformat(before).isoformat() == before
    except ValueError:
        valid = False
    if not valid:
        raise ValueError(f"--before {before!r}: give a date, as 2026-11-01")
    _warn_of_flaws(version)


def _lock_stock(
    site: SitePackages, systems: list[str], version: str, before: str, pre: bool
) -> None:
    """Make the missing locks of stock LangFlow. An existing one is never replaced, because nodes may run it."""
    _check_request(version, before, pre or version in langflow.locked_versions(site))
    files = {system: langflow.lock_file(system, version, site) for system in systems}
    for file in filter(Path.is_file, files.values()):
        _say(f"LangFlow {version} is already locked: keeping {file}")
    missing = [system for system, file in files.items() if not file.is_file()]
    stock_lock.make(site, missing, version, before, _say)


@app.command()
def lock(
    inventory: InventoryOption = None,
    version: VersionOption = "",
    before: BeforeOption = "",
    pre: PreOption = False,
    systems: Annotated[
        list[str] | None,
        typer.Option(
            "--os",
            help="debian13, debian12, debian14 or ubuntu26 (repeatable); default: the first two.",
        ),
    ] = None,
) -> None:
    """Pin any LangFlow release and a site's own packages by hash, beside its inventory. See docs/packages.md.

    In a checkout, --version and --before without --inventory add a lock to the kit itself.
    """
    with _errors():
        selected = _known(systems or platforms.RELEASED)
        if before and not version:
            raise ValueError("--before locks a release of LangFlow: give --version with it")
        if before and not inventory and not INSTALLED:
            _check_request(version, before, pre)
            for system in selected:
                langflow.make_lock(system, version, before, _say)
            return
        named = _named(inventory)
        default, site = inventories.read(named) if named else ("", SitePackages(Path.cwd()))
        if not (version := version or default):
            raise ValueError(
                f"nothing to lock: give --inventory of a site that sets {REQUIREMENTS}, "
                "or --version for a release of stock LangFlow"
            )
        _lock_stock(site, selected, version, before, pre)
        if site.has_packages:
            site_lock.make(site, selected, version, _say)
        if not named and site.has_locks:
            _say("no inventory was given: move the locks into the site's inventory directory")


def _is_locked(site: SitePackages, system: str, version: str) -> bool:
    try:
        langflow.needed_lock(system, version, site)
    except ValueError:
        return False
    return True


@app.command()
def prepare(
    version: Annotated[str, typer.Option(help="The LangFlow version to upgrade to.")],
    arguments: Annotated[
        list[str] | None, typer.Argument(help="Options for ansible-playbook, after `--`.")
    ] = None,
    inventory: InventoryOption = None,
    before: BeforeOption = "",
    pre: PreOption = False,
    systems: Annotated[
        list[str] | None,
        typer.Option(
            "--os", help="debian13, debian12, debian14 or ubuntu26 (repeatable); default: debian13."
        ),
    ] = None,
    test: Annotated[
        bool, typer.Option("--test", help="First test the kit's patches on it; needs a checkout.")
    ] = False,
) -> None:
    """Lock and build a LangFlow release, install it beside the running one, and print the flow report.

    Nothing is restarted, and existing locks and bundles are reused. See docs/upgrade.md.

    Exit codes: 1 if the lock, the build or a test fails; otherwise that of upgrade_prepare.yml.
    """
    started = time.monotonic()
    with _errors():
        selected = _known(systems or ["debian13"])
        if not (named := _named(inventory)):
            raise ValueError("no inventory: give --inventory, or run this in a site directory")
        if test:
            core_tests.require()
        _, site = inventories.read(named)
        _lock_stock(site, selected, version, before, pre)
        stale = [system for system in selected if not _is_locked(site, system, version)]
        site_lock.make(site, stale, version, _say)
        for system in selected:
            langflow.build(system, _say, version, site)
        if test:
            core_tests.run(version)
        code = playbook.prepare(named, version, arguments or [])
    if code:
        raise typer.Exit(code)
    _say(f"done after {time.monotonic() - started:.0f} s")
    _say(f"to upgrade, set `langflow_version: {version}` in {named} and run playbooks/upgrade.yml")


@app.command()
def supply(
    minio_binary: Annotated[Path, typer.Option(help="A MinIO server binary for linux/amd64.")],
    sha256: Annotated[str, typer.Option(help="The binary's hex SHA-256, from a trusted source.")],
) -> None:
    """Use a MinIO binary of your own instead of compiling one."""
    with _errors():
        if len(sha256) != 64:
            raise ValueError(f"--sha256 {sha256!r}: 64 hexadecimal digits are expected")
        minio.supply(minio_binary, sha256.lower(), _say)


@app.command()
def migrations(
    schema: Annotated[
        list[str],
        typer.Argument(
            help="Database schema revision, from `langflow-admin schema` on a LangFlow node."
        ),
    ],
    system: Annotated[
        str, typer.Option("--os", help="debian13, debian12, debian14 or ubuntu26.")
    ] = "debian13",
    version: VersionOption = "",
    inventory: InventoryOption = None,
    bundle: Annotated[
        Path | None, typer.Option(help="Path of a bundle; default: the bundle of this version.")
    ] = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON.")] = False,
) -> None:
    """Report a database's pending migrations, and whether the previous version can run alongside this one.

    Exit codes: 0 it can; 3 all LangFlow nodes must be stopped; 1 the database is newer, or the bundle is missing.
    """
    with _errors():
        default, site = _site(inventory)
        version = version or default
        file = bundle or langflow.bundle_file(_known([system])[0], version, site)
        if not artefacts.is_sealed(file):
            raise ValueError(
                f"{file} is missing or does not match its checksum file; build it with "
                f"`{langflow.build_command(system, version, site)}`"
            )
        known = release.migrations(file)
        try:
            waiting = pending(known, schema)
        except UnknownRevisionError as error:
            raise ValueError(
                f"LangFlow {version} does not know the database's revision {error}: a newer LangFlow created it. "
                "A schema cannot be downgraded; playbooks/upgrade_undo.yml restores the previous one"
            ) from error
        harmful = breaking_changes(waiting)
    if as_json:
        report = {"pending": [m.revision for m in waiting], "harms": harmful}
        typer.echo(json.dumps(report | {"heads": heads(known)}))
    else:
        _say(
            f"{len(waiting)} migrations are pending, {len(harmful)} of them prevent a rolling upgrade"
        )
        for name, reasons in harmful.items():
            typer.echo(f"  {name}: {', '.join(reasons)}")
    raise typer.Exit(3 if harmful else 0)


@app.command()
def archive(
    key: Annotated[
        Path,
        typer.Option(
            help="SSH signing key, or its .pub file if an agent or a token holds the key."
        ),
    ],
    systems: Annotated[
        list[str] | None,
        typer.Option("--os", help="Node OS (repeatable); default: debian13."),
    ] = None,
    controllers: Annotated[
        list[str] | None,
        typer.Option(
            "--controller-os", help="OS of the site's controller (repeatable); default: debian13."
        ),
    ] = None,
    parts: Annotated[
        list[str] | None,
        typer.Option(
            "--component", help="Site component (repeatable); default: all but the optional ones."
        ),
    ] = None,
    versions: Annotated[
        list[str] | None, typer.Option("--version", help="LangFlow version (repeatable).")
    ] = None,
    package: Annotated[
        list[str] | None, typer.Option(help="An additional Debian package (repeatable).")
    ] = None,
    deb: Annotated[
        list[Path] | None,
        typer.Option(help="A .deb that Debian does not have, such as Grafana's (repeatable)."),
    ] = None,
    output: Annotated[Path | None, typer.Option(help="Default: below .artefacts/archives.")] = None,
    again: Annotated[
        bool, typer.Option(help="Rebuild an existing archive with the latest packages.")
    ] = False,
    only_plan: Annotated[
        bool, typer.Option("--plan", help="Only show what the archive would contain.")
    ] = False,
    inventory: InventoryOption = None,
) -> None:
    """Build one signed archive for deploying an air-gapped site. See docs/airgap.md."""
    started = time.monotonic()
    with _errors():
        extra = deb or []
        if absent := [file for file in extra if not file.is_file() or file.suffix != ".deb"]:
            raise ValueError(f"--deb {absent[0]}: there is no such .deb file")
        usual = [name for name in components.components() if name not in components.BY_CHOICE]
        default, site = _site(inventory)
        plan = archives.Plan(
            kit=archives.kit_name(),
            systems=tuple(_known(sorted(set(systems or ["debian13"])), platforms.RELEASED)),
            controllers=tuple(_known(sorted(set(controllers or ["debian13"])), platforms.RELEASED)),
            components=tuple(components.checked(parts or usual)),
            langflow=tuple(sorted(set(versions or [default]))),
            packages=tuple(sorted(set(package or []))),
            extra=tuple(artefacts.sha256(file) for file in extra),
            site=site,
        )
        archives.check_locks(plan)
        for version in plan.langflow:
            _warn_of_flaws(version)
        target = output or archives.DIRECTORY / f"{plan.stem}.tar"
        if changed := archives.uncommitted():
            _say(f"left out of the archive because they are not committed: {', '.join(changed)}")
        _say(f"{plan.kit}; components {', '.join(plan.components)}")
        for name, file, version in plan.files():
            state = "is there" if artefacts.is_sealed(file) else "would be built"
            _say(f"{name} {version} {state}")
        for system in plan.all_systems():
            _say(f"packages for {system}: {', '.join(plan.wanted(system))}")
        if not again and archives.is_current(target, plan, key):
            _say(
                f"{target} already exists ({artefacts.megabytes(target)}); use --again to rebuild it with the latest packages"
            )
            return
        if only_plan:
            _say(f"{target} would be made")
            return
        archives.make(plan, extra, key, target, _say)
    _say(f"done after {time.monotonic() - started:.0f} s")


@app.command("open")
def open_archive(
    file: Annotated[Path, typer.Argument(help="The archive.")],
    key: Annotated[Path, typer.Option(help="Public key of the archive's signer (.pub).")],
    into: Annotated[
        Path | None, typer.Option(help="New directory to unpack into; omit to only verify.")
    ] = None,
) -> None:
    """Verify an archive and unpack it into a new directory. On a site without the kit, use open-langflow-ha instead."""
    with _errors():
        machine = opener.Machine.here()
        if into:
            opener.unpack(file, key, into, machine, _say)
        else:
            opener.check(file, key, machine, _say)


@app.command("sbom")
def write_sbom(
    system: Annotated[str, typer.Option("--os", help="The LangFlow nodes' system.")] = "debian13",
    version: VersionOption = "",
    inventory: InventoryOption = None,
) -> None:
    """Print the nodes' Python packages and Go modules as CycloneDX JSON, for a vulnerability scanner."""
    # The library takes long to import, and playbooks call the other commands.
    from langflow_ha.controller.bundle import sbom

    with _errors():
        default, site = _site(_named(inventory))
        file = langflow.needed_lock(_known([system])[0], version or default, site)
        programs = dict(sbom.go_programs(lambda text: typer.echo(f"bundle: {text}", err=True)))
        typer.echo(sbom.document({"langflow": sbom.python_packages(file), **programs}))


@app.command("list")
def list_artefacts() -> None:
    """List the artefacts and verify their checksums."""
    for path in sorted(artefacts.DIRECTORY.glob("*.sha256")):
        file = path.with_suffix("")
        state = "ok" if artefacts.is_sealed(file) else "DAMAGED"
        size = artefacts.megabytes(file) if file.is_file() else "absent"
        typer.echo(f"{state:<8}{size:>8}  {file.name}")
