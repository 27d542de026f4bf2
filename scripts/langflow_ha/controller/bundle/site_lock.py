"""Resolve a site's own packages together with LangFlow into locks beside its inventory."""

from __future__ import annotations

import re
import tempfile
from collections.abc import Collection, Sequence
from pathlib import Path

from langflow_ha.controller.bundle import langflow, lock, versions
from langflow_ha.controller.bundle.site_packages import INPUT, REQUIREMENTS, SitePackages
from langflow_ha.controller.bundle.steps import BuildError, Say


def _versions(file: Path) -> dict[str, str]:
    return {pin.name: pin.version for pin in lock.parse(file.read_text("utf-8"))}


def _preferences(kit_lock: Path, previous: Path, local: Collection[str]) -> str:
    """Return the pins to keep where possible: the kit's with their hashes, then the site's previous ones."""
    lines = {n: f"{n}=={v}" for n, v in (_versions(previous) if previous.is_file() else {}).items()}
    for pin in lock.parse(kit_lock.read_text("utf-8")):
        lines[pin.name] = str(pin)
    return "".join(f"{line}\n" for name, line in lines.items() if name not in local)


def _resolve(site: SitePackages, system: str, version: str) -> str:
    """Return the text of the site's lock for one operating system."""
    kit_lock = langflow.stock_lock(system, version, site)
    existing = site.directory.glob(f"requirements-*-{langflow.PYTHON[system]}.txt")
    start = versions.nearest(version, langflow.versions_of(existing)) or version
    previous = site.packages_lock(langflow.lock_file(system, start))
    local = {lock.wheel_project(wheel.name): wheel for wheel in site.wheels}
    requirements = [langflow.requirement(version), *langflow.ADDED, *site.requirements]
    requirements += [f"{name} @ {wheel.as_uri()}" for (name, _), wheel in local.items()]
    with tempfile.TemporaryDirectory(prefix="langflow-ha-") as directory:
        # uv keeps the versions of an existing output file wherever the requirements allow it.
        output = Path(directory, "requirements.txt")
        output.write_text(_preferences(kit_lock, previous, {name for name, _ in local}), "utf-8")
        command = [*langflow.lock_command(system), "--no-annotate", f"--output-file={output}"]
        try:
            langflow.run_resolver(command, requirements, kit_lock.name, site.uv_environment())
        except BuildError as error:
            raise BuildError(
                f"{site.redact(str(error))}\nNo lock was changed. Check {REQUIREMENTS} against this reason; "
                f"if the site has no {system} nodes, name its system with --os."
            ) from None
        text = output.read_text("utf-8")
    # The lock must not depend on where the wheels are on this controller.
    for name, release in local:
        text = re.sub(rf"^{re.escape(name)} @ \S+", f"{name}=={release}", text, flags=re.M)
    head = f"# Made by `langflow-ha bundle lock` from {REQUIREMENTS}. Do not edit.\n"
    head += "".join(f"{INPUT}{line}\n" for line in site.inputs(kit_lock))
    return lock.checked(head + text, version)


def make(site: SitePackages, systems: Sequence[str], version: str, say: Say) -> None:
    """Write the site's locks and report how they differ from the kit's. After a conflict none is written."""
    texts = {}
    for system in systems:
        say(f"resolving LangFlow {version} with the site's packages for {system}")
        texts[system] = _resolve(site, system, version)
    for system, text in texts.items():
        kit_lock = langflow.lock_file(system, version, site)
        target = site.packages_lock(kit_lock)
        target.write_text(text, "utf-8")
        stock, own = _versions(kit_lock), _versions(target)
        moved = [f"{n} {v} -> {own[n]}" for n, v in stock.items() if own.get(n, v) != v]
        say(f"{target}: {len(own.keys() - stock.keys())} packages added")
        say(f"versions that differ from stock LangFlow: {', '.join(moved) or 'none'}")
