"""The LangFlow bundle: one tar with every wheel of the lock, for installation without a network."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path

from langflow_ha import ROOT
from langflow_ha.controller.bundle import artefacts, lock, patches, platforms, versions, wheels
from langflow_ha.controller.bundle.site_packages import SitePackages
from langflow_ha.controller.bundle.steps import BuildError, Say

VERSION = "1.13.0"
PYTHON = {system: platform.python_tag for system, platform in platforms.SYSTEMS.items()}
ARCHITECTURE = platforms.ARCHITECTURE
LOCKS = ROOT / "roles" / "langflow" / "files"
EXTRAS = "postgresql,pgvector"
READERS = ("clevercsv", "firecrawl-anydoc", "pypdfium2", "python-calamine", "xlrd")
"""The libraries of the kit's document reader."""
ADDED = (*READERS, "py-spy")
"""What every lock has beside LangFlow. `langflow-ha profile` runs py-spy."""
PLATFORM = f"{ARCHITECTURE}-manylinux_2_36"
UV_S = 900


def lock_file(system: str, version: str = VERSION, site: SitePackages | None = None) -> Path:
    """Return the lock of stock LangFlow. The site's wins, so that a later kit does not change what it runs."""
    shipped = LOCKS / f"requirements-{version}-{PYTHON[system]}.txt"
    return own if site and (own := site.stock_lock(shipped)).is_file() else shipped


def versions_of(locks: Iterable[Path]) -> list[str]:
    """Return the LangFlow versions in the names of lock files."""
    return sorted(filter(versions.EXACT.fullmatch, {file.name.split("-")[1] for file in locks}))


def locked_versions(site: SitePackages | None = None, system: str = "") -> list[str]:
    """Return the LangFlow versions that the kit or the site has a lock of, by default for any system."""
    files = [*LOCKS.glob("requirements-*-cp*.txt"), *(site.stock_locks() if site else [])]
    return versions_of(file for file in files if not system or PYTHON[system] in file.name)


def lock_advice(version: str, site: SitePackages | None) -> str:
    """Return the command that locks a version, for error messages."""
    inventory = site.directory if site else "INVENTORY"
    return f"langflow-ha bundle lock --version {version} -i {inventory}"


def stock_lock(system: str, version: str, site: SitePackages | None = None) -> Path:
    """Return `lock_file`, or raise ValueError if it is missing."""
    found = lock_file(system, version, site)
    if not found.is_file():
        known = ", ".join(locked_versions(site, system))
        raise ValueError(
            f"--version {version!r}: there is no lock file of this version for {system}, only of {known}; "
            f"make one with `{lock_advice(version, site)}`"
        )
    return found


def needed_lock(system: str, version: str, site: SitePackages | None = None) -> Path:
    """Return the lock to install from, with the site's packages. Raise ValueError if it is missing or stale."""
    found = stock_lock(system, version, site)
    return site.check_lock(found, version) if site and site.has_packages else found


def requirement(version: str) -> str:
    """Return the requirement specifier of stock LangFlow."""
    return f"langflow[{EXTRAS}]=={version}"


def lock_command(system: str, before: str = "") -> list[str]:
    """Return the command that resolves a lock, ignoring files uploaded on or after the UTC date `before`.

    The lock is reproducible only with such a date. It contains no index URL or link.
    """
    return [
        "uv", "pip", "compile",
        "--python-version", platforms.SYSTEMS[system].python,
        "--python-platform", PLATFORM,
        *(["--exclude-newer", f"{before}T00:00:00Z"] if before else []),
        "--generate-hashes", "--no-emit-index-url",
    ]  # fmt: skip


def run_resolver(
    command: list[str], wanted: list[str], name: str, environment: Mapping[str, str]
) -> str:
    """Run a `lock_command` and return its output; BuildError has the resolver's reason."""
    try:
        done = subprocess.run(
            [Path(sys.executable).with_name("uv"), *command[1:], "--quiet", "--no-header", "-"],
            input="\n".join(wanted),
            env={**os.environ, **environment},
            capture_output=True,
            text=True,
            check=False,
            timeout=UV_S,
        )
    except subprocess.TimeoutExpired as error:
        raise BuildError(f"{name}: no lock within {UV_S} s") from error
    if done.returncode:
        raise BuildError(f"{name} could not be resolved: {done.stderr.strip()}")
    return done.stdout


def make_lock(system: str, version: str, before: str, say: Say) -> Path:
    """Resolve LangFlow and its dependencies as of a date and write the lock; raise BuildError on failure."""
    command = lock_command(system, before)
    target = lock_file(system, version)
    say(f"resolving {target.name} as of {before}")
    langflow_requirement = requirement(version)
    pins = run_resolver(command, [langflow_requirement, *ADDED], target.name, {})
    head = f"# {langflow_requirement} for CPython {command[4]} on {ARCHITECTURE} Linux (glibc 2.36 or newer).\n"
    target.write_text(lock.checked(f"{head}# {' '.join(command)}\n{pins}", version), "utf-8")
    say(f"{target.name}: sha256 {artefacts.sha256(target)}")
    return target


def release(system: str, version: str, site: SitePackages | None = None) -> str:
    """Return the release name that nodes use for LangFlow installed from the current lock."""
    return f"{version}-{lock.digest(needed_lock(system, version, site).read_bytes())[:12]}"


def bundle_file(system: str, version: str = VERSION, site: SitePackages | None = None) -> Path:
    """Return the path of the bundle for the current lock."""
    name = f"langflow-{release(system, version, site)}-{PYTHON[system]}-{ARCHITECTURE}.tar"
    return artefacts.DIRECTORY / name


def build_command(system: str, version: str, site: SitePackages | None = None) -> str:
    """Return the command that builds a bundle, for error messages."""
    inventory = f" -i {site.directory}" if site and site.has_locks else ""
    return f"langflow-ha bundle build{inventory} --version {version} --os {system}"


def download(
    directory: Path, source: Path, system: str, site: SitePackages | None, say: Say
) -> None:
    """Write the wheels of a lock, and the program that installs them, into a bundle's directory."""
    platform = platforms.SYSTEMS[system]
    pins = lock.parse(source.read_text("utf-8"))
    with wheels.pinned_pip(directory.parent, site.pip_environment() if site else {}) as pip:
        say(f"downloading {len(pins)} packages for Python {platform.python}")
        pip.download(pins, platform, directory / "wheels", say, site.wheels if site else ())
        pip.installer(platform, directory / "uv", say)


def assemble(directory: Path, source: Path, system: str, version: str) -> list[str]:
    """Write requirements.txt and manifest.json beside the wheels; return the wheels built from source."""
    pins = lock.parse(source.read_text("utf-8"))
    digests = {
        file.name: artefacts.sha256(file) for file in sorted((directory / "wheels").iterdir())
    }
    (directory / "requirements.txt").write_text(lock.rewrite(digests, pins), "utf-8")
    built = lock.built_here(digests, pins)
    manifest = {
        "langflow_version": version,
        "python_tag": PYTHON[system],
        "architecture": ARCHITECTURE,
        "os": system,
        "lock": source.name,
        "lock_sha256": lock.digest(source.read_bytes()),
        "built_at": datetime.now(UTC).isoformat(timespec="seconds"),
        "built_from_source": built,
        "files": {
            str(file.relative_to(directory)): artefacts.sha256(file)
            for file in sorted(directory.rglob("*"))
            if file.is_file()
        },
    }
    (directory / "manifest.json").write_text(json.dumps(manifest, indent=2) + "\n", "utf-8")
    return built


def root_owned(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Leave the builder's user and times out of the archive."""
    member.uid = member.gid = 0
    member.uname = member.gname = "root"
    member.mtime = 0
    return member


def pack(directory: Path, target: Path) -> str:
    """Write the tar (wheels are compressed already) and its checksum; return the digest."""
    partial = target.with_name(f"{target.name}.partial")
    with tarfile.open(partial, "w") as archive:
        for entry in sorted(directory.iterdir()):
            archive.add(entry, arcname=entry.name, filter=root_owned)
    partial.replace(target)
    return artefacts.seal(target)


def build(system: str, say: Say, version: str = VERSION, site: SitePackages | None = None) -> Path:
    """Build the bundle for an operating system unless it exists, check the patches, and return its path."""
    target = bundle_file(system, version, site)
    if artefacts.is_sealed(target):
        say(f"{target.name} is there ({artefacts.megabytes(target)})")
        patches.check(target, version, say)
        return target
    artefacts.DIRECTORY.mkdir(parents=True, exist_ok=True)
    source = needed_lock(system, version, site)
    say(f"building {target.name} (about a minute)")
    directory = Path(tempfile.mkdtemp(prefix="langflow-", dir=artefacts.DIRECTORY))
    try:
        download(directory, source, system, site, say)
        built = assemble(directory, source, system, version)
        say(f"built from source: {', '.join(built) or 'nothing'}")
        digest = pack(directory, target)
    except BuildError as error:
        raise BuildError(site.redact(str(error)) if site else str(error)) from None
    finally:
        shutil.rmtree(directory)
    try:
        patches.check(target, version, say)
    except BuildError:
        artefacts.checksum_file(target).unlink()
        target.unlink()
        raise
    say(f"{target.name}: {artefacts.megabytes(target)}, sha256 {digest}")
    return target
