"""LangFlow's version numbers: which may be locked, which is nearest, and which have known flaws. Pure functions."""

from __future__ import annotations

import re
from collections.abc import Iterable

from packaging.version import Version

EXACT = re.compile(r"\d+\.\d+\.\d+((a|b|rc|\.post|\.dev)\d+)?")

# By the first version with the fix. docs/upgrade.md has the sources.
CRITICAL_FLAWS = {
    "1.13.0": "CVE-2026-110186 (code execution) and CVE-2026-93680 (login bypass)",
}


def check(version: str, *, pre: bool) -> None:
    """Raise ValueError unless this is an exact version, and a final one unless `pre` is set."""
    if not EXACT.fullmatch(version) or str(Version(version)) != version:
        raise ValueError(f"--version {version!r}: give an exact version, as 1.13.1 or 1.13.1rc0")
    if Version(version).is_prerelease and not pre:
        raise ValueError(f"--version {version!r} is a pre-release: add --pre to lock it")


def nearest(version: str, known: Iterable[str]) -> str | None:
    """Return the newest known version up to this one, or else the oldest."""
    ordered = sorted(known, key=Version)
    earlier = [other for other in ordered if Version(other) <= Version(version)]
    return earlier[-1] if earlier else next(iter(ordered), None)


def flaws(version: str) -> list[str]:
    """Return a sentence for each group of known critical flaws in a version."""
    return [
        f"LangFlow {version} has known critical flaws: {names}, fixed in {fixed}"
        for fixed, names in CRITICAL_FLAWS.items()
        if EXACT.fullmatch(version) and Version(version) < Version(fixed)
    ]
