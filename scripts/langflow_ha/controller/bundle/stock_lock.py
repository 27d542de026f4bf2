"""Lock a release of stock LangFlow beside a site's inventory, starting from the nearest known pins."""

from __future__ import annotations

import tempfile
from collections.abc import Sequence
from pathlib import Path

from langflow_ha.controller.bundle import langflow, lock, versions
from langflow_ha.controller.bundle.site_packages import SitePackages
from langflow_ha.controller.bundle.steps import BuildError, Say

# LangFlow's own packages are not held back, because its fixes to components ship in them.
OWN_PACKAGES = ("langflow", "lfx")


def _resolve(system: str, version: str, before: str, known: Sequence[lock.Pin]) -> str:
    command = [*langflow.lock_command(system, before), "--no-annotate"]
    requirement = langflow.requirement(version)
    kept = [str(pin) for pin in known if pin.name.partition("-")[0] not in OWN_PACKAGES]
    with tempfile.TemporaryDirectory(prefix="langflow-ha-") as directory:
        output, limits = Path(directory, "requirements.txt"), Path(directory, "constraints.txt")
        # uv keeps the versions of an existing output file wherever the requirements allow it.
        output.write_text("\n".join(kept), "utf-8")
        # LangFlow also accepts these two from its later releases.
        limits.write_text(f"langflow-base=={version}\nlfx<={version}\n", "utf-8")
        files = [f"--output-file={output}", f"--constraints={limits}"]
        wanted = [requirement, *langflow.ADDED]
        try:
            langflow.run_resolver([*command, *files], wanted, f"LangFlow {version}", {})
        except BuildError as error:
            raise BuildError(
                f"{error}\nNo lock was changed. Check --version, --before and --os ({system}) against this reason."
            ) from None
        pins = output.read_text("utf-8")
    head = f"# {requirement}, made by `langflow-ha bundle lock`. Do not edit.\n"
    return lock.checked(head + pins, version)


def make(site: SitePackages, systems: Sequence[str], version: str, before: str, say: Say) -> None:
    """Write the locks and report the pins that changed. After a failure none is written."""
    texts = {}
    for system in systems:
        start = versions.nearest(version, langflow.locked_versions(site, system))
        text = langflow.lock_file(system, start, site).read_text("utf-8") if start else ""
        known = lock.parse(text)
        say(f"resolving LangFlow {version} for {system}, from the pins of {start or 'no release'}")
        texts[system] = _resolve(system, version, before, known)
        say(f"changed pins: {', '.join(lock.changes(known, lock.parse(texts[system]))) or 'none'}")
    for system, text in texts.items():
        target = site.stock_lock(langflow.lock_file(system, version))
        # An existing lock is trusted, so a partial one must never appear. Ansible ignores hidden files.
        partial = target.with_name(f".{target.name}")
        partial.write_text(text, "utf-8")
        partial.replace(target)
        say(f"wrote {target}")
