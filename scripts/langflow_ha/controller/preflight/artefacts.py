"""Check that the installation artefacts on the controller exist and match their checksums."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable
from pathlib import Path

from langflow_ha.controller.bundle import artefacts, langflow, site_packages
from langflow_ha.controller.platforms import platforms
from langflow_ha.controller.preflight.model import Problem, listing
from langflow_ha.controller.preflight.observed import Node

LINE = re.compile(r"(?P<digest>[0-9a-f]{64}) [ *](?P<path>.+)")
ARCHIVE = "or unpack the kit's archive again (docs/airgap.md)"
FIX = (
    "build the artefacts again (langflow-ha bundle build; --logs for central_logs, --traces for traces_enabled, "
    "--only sso for single sign-on), "
    f"{ARCHIVE}"
)
VARIABLE = "preflight_artefact_manifests"


def bundle_problems(nodes: Iterable[Node]) -> list[Problem]:
    """Return problems with the LangFlow locks and bundles that nodes have yet to install."""
    systems = {codename: row.system for codename, row in platforms().items()}
    alike: dict[tuple[str, str], list[Node]] = {}
    for node in nodes:
        version = node.node["langflow_version"] if node.seen else ""
        if version and (system := systems.get(node.seen["os"]["codename"])):
            alike.setdefault((system, version), []).append(node)
    return [problem for key, group in alike.items() for problem in _release_problems(*key, group)]


def _release_problems(system: str, version: str, nodes: list[Node]) -> list[Problem]:
    settings = nodes[0].node
    site = site_packages.SitePackages(Path(settings.get("langflow_lock_directory", "")))
    if not langflow.lock_file(system, version, site).is_file():
        known = listing(langflow.locked_versions(site, system))
        reason = f"there is no lock file of this version for {system}, only of {known}"
        fix = f"use one of these versions, or create the lock file: {langflow.lock_advice(version, site)}"
        return [Problem("artefact", "langflow_version", version, reason, fix)]
    try:
        site = site_packages.parse(site.directory, settings.get("langflow_requirements", []))
        release = langflow.release(system, version, site)
    except ValueError as error:
        # Hide the entries: a rejected URL may contain a password.
        reason, _, fix = str(error).rpartition(": ")
        return [Problem("artefact", site_packages.REQUIREMENTS, "[…]", reason, fix)]
    if all(release in node.seen["langflow_releases"] for node in nodes):
        return []
    manifest = artefacts.checksum_file(langflow.bundle_file(system, version, site))
    command = langflow.build_command(system, version, site)
    return manifest_problems(manifest, f"build it ({command}), {ARCHIVE}")


def manifest_problems(manifest: Path, fix: str = FIX) -> list[Problem]:
    """Return problems with the files that `manifest` lists, relative to its directory."""

    def problem(value: object, reason: str) -> Problem:
        return Problem("artefact", VARIABLE, str(value), reason, fix)

    try:
        rows = manifest.read_text("utf-8").splitlines()
    except OSError:
        return [problem(manifest, "there is no such file on the controller")]
    found = []
    named = 0
    for row in filter(None, rows):
        match = LINE.fullmatch(row)
        if not match:
            found.append(problem(manifest, f"is not in sha256sum format: {row[:40]}"))
            continue
        named += 1
        path = manifest.parent / match["path"]
        try:
            with path.open("rb") as stream:
                digest = hashlib.file_digest(stream, "sha256").hexdigest()
        except OSError:
            found.append(problem(path, f"is named in {manifest.name} but missing"))
            continue
        if digest != match["digest"]:
            found.append(
                problem(
                    path,
                    f"has the checksum {digest[:12]}…, but {manifest.name} says "
                    f"{match['digest'][:12]}…",
                )
            )
    if not named and not found:
        found.append(problem(manifest, "names no file"))
    return found
