"""Delay the IPv4 packets between a lab's two sites, on this machine's bridge.

Unlike netem on the nodes' interfaces, a netfilter queue outlasts their power cycles, and more kernels have it.
"""

from __future__ import annotations

import ipaddress
import json
import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from langflow_ha.controller.containers.model import LabError
from langflow_ha.dev.lab import delay_queue
from langflow_ha.dev.lab.model import NORTH, SOUTH, Lab

STATE = "link.json"
IPTABLES = ("iptables", "--wait", "--table=mangle")


def _queue(lab: Lab) -> str:
    return str(int.from_bytes(ipaddress.ip_address(lab.vip).packed[1:3]))


def rules(lab: Lab) -> list[list[str]]:
    """Return the rule for each direction. Without the queue's process, packets pass undelayed."""
    if not lab.paired:
        raise LabError(f"lab {lab.name} has one site; use --topology sites or fullsites")
    north, south = (
        ",".join([vip, *(node.address for node in lab.nodes if node.site == site)])
        for site, vip in ((NORTH, lab.vip), (SOUTH, lab.peer_vip))
    )
    target = ("-j", "NFQUEUE", "--queue-num", _queue(lab), "--queue-bypass")
    return [["FORWARD", "-s", a, "-d", b, *target] for a, b in ((north, south), (south, north))]


def _run(*command: str) -> str:
    try:
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError) as error:
        raise LabError(f"{command[0]}: {getattr(error, 'stderr', error)}") from error


def _require_root() -> None:
    if os.geteuid():
        raise LabError("only root can set or remove the delay between the sites")


def delay(lab: Lab, milliseconds: int) -> None:
    """Set the delay of each direction; 0 removes it. Open connections stay."""
    wanted = rules(lab)
    remove(lab.directory)
    if not milliseconds:
        return
    _require_root()
    if not Path("/proc/sys/net/bridge").exists():
        raise LabError("iptables does not see bridged packets; run `modprobe br_netfilter`")
    bridge = json.loads(_run("ip", "-json", "route", "get", lab.vip))[0]["dev"]
    _run("ip", "link", "set", bridge, "type", "bridge", "nf_call_iptables", "1")
    process = subprocess.Popen(
        [sys.executable, "-I", delay_queue.__file__, _queue(lab), str(milliseconds)],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        start_new_session=True,
        text=True,
    )
    (lab.directory / STATE).write_text(json.dumps({"pid": process.pid, "rules": wanted}), "utf-8")
    if process.stdout and process.stdout.readline() != "ready\n":
        raise LabError(f"the delay did not start: {process.stdout.read()}")
    for rule in wanted:
        _run(*IPTABLES, "--append", *rule)


def remove(directory: Path) -> None:
    """Remove the delay of the lab in this directory, if it has one."""
    if not (directory / STATE).exists():
        return
    _require_root()
    state = json.loads((directory / STATE).read_bytes())
    for rule in state["rules"]:
        with suppress(LabError):  # a reboot has removed it
            _run(*IPTABLES, "--delete", *rule)
    with suppress(FileNotFoundError, ProcessLookupError):
        while b"/delay_queue.py" in Path(f"/proc/{state['pid']}/cmdline").read_bytes():
            os.kill(state["pid"], signal.SIGKILL)
            time.sleep(0.1)
    (directory / STATE).unlink()
