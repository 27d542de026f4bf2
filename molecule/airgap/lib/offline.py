"""An air-gapped site in containers: a controller with only the archive, and nodes with empty caches.

Run it as a program with one of STEPS. It follows docs/airgap.md. The archive holds the last commit,
not the working tree.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from langflow_ha import ROOT
from langflow_ha.controller.bundle import archive, opener
from langflow_ha.controller.containers import image
from langflow_ha.controller.containers.engine import LABEL, Engine
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

KIT = "/srv/kit"
CARRIED = "/carried"
KEY = f"{CARRIED}/archive-key.pub"
OPEN = ("python3", f"{CARRIED}/{archive.OPENER}")
PROVE = f"""set -e
echo "{opener.NAMESPACE} $(cat {KEY})" >/tmp/signers
ssh-keygen -Y verify -f /tmp/signers -I {opener.NAMESPACE} -n {opener.NAMESPACE} -s {OPEN[1]}.sig <{OPEN[1]}
"""
FORGET = "rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin /var/cache/apt/archives/*.deb"


def lab() -> Lab:
    return service.load(f"molecule-{os.environ['MOLECULE_SCENARIO_NAME']}")


def controller(site: Lab) -> str:
    return f"lfha-{site.name}-controller"


def carried(site: Lab) -> Path:
    """Return the directory that is transferred to the site."""
    return site.directory.resolve() / "carried"


def machines(site: Lab) -> list[str]:
    """Return the containers of the site."""
    return [controller(site), *(node.container for node in site.nodes)]


def _bridge(site: Lab) -> str:
    return "br-" + Engine().run("network", "inspect", "--format", "{{.Id}}", site.network)[:12]


def _rules(site: Lab) -> list[list[str]]:
    """Return the rules that block traffic out of the lab's bridge and new connections to this machine."""
    bridge = _bridge(site)
    out = ["-i", bridge, "!", "-o", bridge, "-j", "DROP"]
    here = ["-i", bridge, "-m", "conntrack", "--ctstate", "NEW", "-j", "DROP"]
    # IPv6 neighbour discovery would count as a new connection.
    here6 = ["-i", bridge, "-p", "tcp", *here[2:]]
    return [
        ["iptables", "DOCKER-USER", *out],
        ["iptables", "INPUT", *here],
        ["ip6tables", "FORWARD", *out],
        ["ip6tables", "INPUT", *here6],
    ]


def _as_root(*command: str) -> subprocess.CompletedProcess[str]:
    prefix = [] if os.geteuid() == 0 else ["sudo", "-n"]
    return subprocess.run([*prefix, *command], check=False, capture_output=True, text=True)


def cut(site: Lab) -> None:
    """Block the site's outbound traffic. This is idempotent."""
    for program, chain, *rule in _rules(site):
        if _as_root(program, "-C", chain, *rule).returncode:
            done = _as_root(program, "-I", chain, *rule)
            assert done.returncode == 0, f"{program} {chain} {rule}: {done.stderr}"


def unblock(site: Lab) -> None:
    """Remove the rules that `cut` added, and no others."""
    for program, chain, *rule in _rules(site):
        while _as_root(program, "-D", chain, *rule).returncode == 0:
            pass


def dropped(site: Lab, chain: str) -> int:
    """Return how many of the site's packets the IPv4 rule in this chain has blocked."""
    told = _as_root("iptables", "-v", "-S", chain).stdout
    (rule,) = [line for line in told.splitlines() if f"-i {_bridge(site)} " in line]
    (packets,) = re.findall(r" -c (\d+) ", rule)
    return int(packets)


def make_archive(site: Lab) -> None:
    """Build the key and the archive as on a connected machine, and a copy with one flipped bit."""
    directory = carried(site)
    directory.mkdir(exist_ok=True)
    key = site.directory.resolve() / "archive-key"
    if not key.exists():
        keygen = ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", str(key)]
        subprocess.run(keygen, check=True)
    wanted = {"bundle_key": str(key), "bundle_output": str(directory / "archive.tar")}
    command = ["ansible-playbook", "-i", str(site.inventory), "playbooks/bundle.yml"]
    subprocess.run([*command, "-e", json.dumps(wanted)], cwd=ROOT, check=True)
    shutil.copy(f"{key}.pub", directory)
    altered = Path(shutil.copy(directory / "archive.tar", directory / "altered.tar"))
    with altered.open("r+b") as file:
        file.seek(altered.stat().st_size // 2)
        (byte,) = file.read(1)
        file.seek(-1, os.SEEK_CUR)
        file.write(bytes([byte ^ 1]))


def start_controller(site: Lab) -> None:
    """Start a bare Debian beside the nodes, with the transferred files and the site's inventory."""
    engine = Engine()
    name = controller(site)
    if name in engine.states(site.name):
        return
    arguments = ["--detach", "--name", name, "--label", f"{LABEL}={site.name}"]
    arguments += ["--network", site.network, "--volume", f"{carried(site)}:{CARRIED}:ro"]
    arguments += ["--volume", f"{site.directory.resolve()}:{site.directory.resolve()}:ro"]
    tag = image.ensure(engine, "debian13", print)
    engine.run("run", *arguments, tag, "sleep", "infinity")


def prepare() -> None:
    """Build the archive, start the controller, and remove everything that could replace the archive."""
    site = lab()
    settings = site.inventory / "group_vars" / "all" / "scenario.yml"
    chosen = ("packages_from_archive", "central_logs", "traces_enabled")
    settings.write_text("".join(f"{name}: true\n" for name in chosen), "utf-8")
    make_archive(site)
    start_controller(site)
    for name in machines(site):
        code, said = Engine().execute(name, "sh", "-c", FORGET)
        assert code == 0, said
    cut(site)


def on_controller(site: Lab, *command: str) -> str:
    """Run a command on the controller, and raise AssertionError with its output if it fails."""
    code, said = Engine().execute(controller(site), *command)
    assert code == 0, said[-8000:]
    return said


def play(site: Lab, playbook: str, *options: str) -> str:
    """Run a playbook of the unpacked kit on the controller, which logs to /srv/ansible.log."""
    variables = {
        "PATH": f"{KIT}/.venv/bin:/usr/bin:/usr/sbin",
        "ANSIBLE_CONFIG": f"{KIT}/ansible.cfg",
        "ANSIBLE_LOG_PATH": "/srv/ansible.log",
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_VAULT_PASSWORD_FILE": str(site.vault_password_file.resolve()),
    }
    given = [f"{name}={value}" for name, value in variables.items()]
    inventory = str(site.inventory.resolve())
    run = ["env", "-C", KIT, *given, "ansible-playbook", "-i", inventory, playbook, *options]
    return on_controller(site, *run)


def deploy() -> None:
    """Unpack, set up and deploy, and check that a second run changes nothing.

    The durations are saved in .lab/airgap-figures.json, which outlives the lab.
    """
    site = lab()
    steps: dict[str, Callable[[], str]] = {
        "prove the opener": lambda: on_controller(site, "sh", "-c", PROVE),
        "open": lambda: on_controller(
            site, *OPEN, f"{CARRIED}/archive.tar", f"--key={KEY}", f"--into={KIT}"
        ),
        "bootstrap": lambda: on_controller(site, f"{KIT}/scripts/bootstrap", "python"),
        "packages.yml": lambda: play(site, "playbooks/packages.yml"),
        "site.yml --check": lambda: play(site, "playbooks/site.yml", "--check"),
        "site.yml": lambda: play(site, "playbooks/site.yml"),
        "site.yml again": lambda: play(site, "playbooks/site.yml"),
    }
    seconds: dict[str, int] = {}
    said = ""
    for name, step in steps.items():
        started = time.monotonic()
        said = step()
        seconds[name] = round(time.monotonic() - started)
        text = json.dumps(seconds, indent=2)
        (site.directory.parent / "airgap-figures.json").write_text(f"{text}\n", "utf-8")
    assert not re.search(r"changed=[1-9]", said), said[-8000:]


def restore() -> None:
    """Unblock the lab's outbound traffic before it is removed."""
    name = f"molecule-{os.environ['MOLECULE_SCENARIO_NAME']}"
    if name in service.names():
        unblock(service.load(name))


STEPS = {"prepare": prepare, "deploy": deploy, "restore": restore}

if __name__ == "__main__":
    STEPS[sys.argv[1]]()
