"""`make test-patches`: leave out one patch at a time, and check that a test with its marker then fails."""

from __future__ import annotations

import argparse
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from langflow_ha import DATA, ROOT
from langflow_ha.controller.bundle.langflow import VERSION
from langflow_ha.inside.core.patch import discover

LOGS = DATA / ".cache/checks/without"
# A failing test mostly waits for what does not happen.
AT_ONCE = 3


def judge(summary: str) -> tuple[bool, str]:
    """Tell from pytest's output whether a test itself has failed. A rig that does not start proves nothing."""
    if failed := re.search(r"^FAILED (\S+)", summary, re.MULTILINE):
        return True, f"{failed[1]} fails"
    if re.search(r"^ERROR ", summary, re.MULTILINE):
        return False, "its tests could not start"
    return False, "none of its tests fails"


def check(name: str) -> bool:
    """Run a patch's tests without it, up to the first failure."""
    marker = f'patch(name="{name}")'
    argv = [sys.executable, "-m", "pytest", "tests/rig", "-m", marker, "-x", "-rfE", "--color=no"]
    log = LOGS / f"{name}.log"
    with log.open("w") as output:
        environment = os.environ | {"RIG_WITHOUT": name}
        subprocess.run(argv, cwd=ROOT, env=environment, stdout=output, stderr=output, check=False)
    guarded, reason = judge(log.read_text(errors="replace"))
    print(f"ok      {name}: {reason}" if guarded else f"FAILED  {name}: {reason} ({log})")
    return guarded


def main() -> int:
    """Check the named patches, or all but the speed-ups."""
    release = os.environ.get("RIG_RELEASE") or VERSION
    known = sorted({p.name for p in discover() if p.kind != "speed" and p.is_for(release)})
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("patches", nargs="*")
    names = parser.parse_args().patches or known
    if unknown := set(names) - set(known):
        parser.error(f"{', '.join(sorted(unknown))} is none of {', '.join(known)}")
    LOGS.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(AT_ONCE) as pool:
        guarded = list(pool.map(check, names))
    print(f"{sum(guarded)} of {len(names)} patches have a test that fails without them")
    return int(not all(guarded))


if __name__ == "__main__":
    sys.exit(main())
