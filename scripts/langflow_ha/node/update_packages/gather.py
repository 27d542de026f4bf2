"""Print as JSON which packages an update would change and which services need a restart.

    langflow-ha-node updates [--refresh] [--scope all|full|security] [PACKAGE…]

Changes nothing, except that ``--refresh`` updates apt's lists. Package names limit the report to those packages. Held packages are skipped.
If apt fails, the exit code is 1 and the reason is on stderr. Standard library only, Python 3.11.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

REBOOT_REQUIRED = Path("/run/reboot-required")
WAYS = {"all": ["upgrade", "--with-new-pkgs"], "full": ["dist-upgrade"]}
KEPT_BACK = "The following packages have been kept back:"
CHANGE = re.compile(
    r"^(?P<verb>Inst|Remv) (?P<name>\S+)(?: \[(?P<old>[^\]]*)\])?(?: \((?P<new>\S+) (?P<source>[^\[]*))?"
)


def run(*command: str) -> subprocess.CompletedProcess[str]:
    """Run a command with English output, whatever its exit code."""
    english = {**os.environ, "LC_ALL": "C.UTF-8", "DEBIAN_FRONTEND": "noninteractive"}
    return subprocess.run(command, env=english, check=False, capture_output=True, text=True)


def apt(*arguments: str) -> str:
    """Run apt-get, and exit with its error message if it fails."""
    done = run("apt-get", "-q", *arguments)
    if done.returncode:
        lines = [line for line in done.stderr.splitlines() if line.startswith("E:")]
        sys.exit(f"apt-get {' '.join(arguments)}: {'; '.join(lines) or done.stderr.strip()}")
    return done.stdout


def changes(simulated: str) -> list[dict[str, str]]:
    """Return what a simulation would do: name, version before ("": new) and after ("": removed)."""
    found = {}
    for line in simulated.splitlines():
        if match := CHANGE.match(line):
            part = {key: value or "" for key, value in match.groupdict().items()}
            new = part["new"] if part["verb"] == "Inst" else ""
            found[part["name"]] = {
                "name": part["name"],
                "from": part["old"],
                "to": new,
                "source": part["source"].strip(),
            }
    return list(found.values())


def kept_back(simulated: str) -> list[str]:
    """Return the packages that apt keeps back because they need a removal or are phased."""
    if KEPT_BACK not in simulated:
        return []
    lines = simulated.split(KEPT_BACK, 1)[1].splitlines()[1:]
    names = []
    for line in lines:
        if not line.startswith(" "):
            break
        names += line.split()
    return names


def planned(scope: str, only: list[str], held: list[str]) -> tuple[list[dict[str, str]], list[str]]:
    """Return the changes, and what is kept back."""
    if not only and scope in WAYS:
        simulated = apt("--simulate", *WAYS[scope])
        # apt also lists held packages as kept back. They are reported separately.
        return changes(simulated), [name for name in kept_back(simulated) if name not in held]
    names = only or [
        change["name"]
        for change in changes(apt("--simulate", *WAYS["all"]))
        if change["from"] and "-security" in change["source"].lower()
    ]
    wanted = [name for name in names if name not in held]
    return (changes(apt("--simulate", "install", "--only-upgrade", *wanted)) if wanted else []), []


def newer_release() -> str:
    """Return apt's candidate of base-files if it belongs to a newer release, or ""."""
    policy = run("apt-cache", "policy", "base-files").stdout
    # Updates within a release keep this prefix: 13 of 13.8, and 14ubuntu6 of 14ubuntu6.1.
    release = r"(\d+(?:[\d.]*ubuntu\d+)?)"
    found = re.search(rf"Installed: {release}.*\s+Candidate: ({release}\S*)", policy)
    return found[2] if found and found[3] != found[1] else ""


def unattended() -> bool:
    """Tell whether unattended-upgrades is installed and enabled."""
    if not shutil.which("unattended-upgrade"):
        return False
    words = run("apt-config", "shell", "every", "APT::Periodic::Unattended-Upgrade").stdout
    return bool(words.strip()) and "'0'" not in words


def main() -> None:
    """Print the report."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--refresh", action="store_true")
    parser.add_argument("--scope", choices=("all", "full", "security"), default="all")
    parser.add_argument("only", nargs="*")
    options = parser.parse_args()
    if options.refresh:
        # Otherwise an unreachable mirror is only a warning, and the plan uses stale lists.
        apt("update", "--error-on=any")
    held = run("apt-mark", "showhold").stdout.split()
    installed = run(
        "dpkg-query", "--show", "--showformat", "${db:Status-Status} ${Package}\n"
    ).stdout
    here = {line.split()[1] for line in installed.splitlines() if line.startswith("installed ")}
    # apt refuses to work after an interrupted dpkg run, and dpkg gives the clearer message.
    broken = run("dpkg", "--audit").stdout.split("\n\n")[0].split()
    only = [name for name in options.only if name in here]
    nothing = broken or (options.only and not only)
    todo, back = ([], []) if nothing else planned(options.scope, only, held)
    can_tell = bool(shutil.which("needrestart"))
    output = run("needrestart", "-b", "-r", "l").stdout if can_tell else ""
    print(
        json.dumps(
            {
                "changes": [{k: v for k, v in c.items() if k != "source"} for c in todo],
                "kept_back": back,
                "held": held,
                "newer_release": newer_release(),
                "unknown": [name for name in options.only if name not in here],
                "broken": " ".join(broken),
                # Without needrestart, stale services and a pending kernel cannot be detected.
                "can_tell": can_tell,
                "stale": re.findall(r"^NEEDRESTART-SVC: (\S+)$", output, re.M),
                # 2: the running kernel was rebuilt, 3: there is a newer one.
                "boot": REBOOT_REQUIRED.exists()
                or bool(re.search(r"^NEEDRESTART-KSTA: [23]$", output, re.M)),
                "container": run("systemd-detect-virt", "--container", "--quiet").returncode == 0,
                "unattended": unattended(),
            }
        )
    )


if __name__ == "__main__":
    main()
