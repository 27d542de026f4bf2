"""Build the shell scripts that inject and revert a fault; bash runs them as root on the node.

Before a fault is injected on a running node, a transient systemd timer is armed there. This dead-man switch runs the undo even if the
controller dies.

An inject script can use `$PEERS4` and `$PEERS6` (the other nodes' addresses) and `$VIPS4` and `$VIPS6` (the virtual IPs), all
comma-separated. Both scripts can use `$TARGETS` (the space-separated target names) and `$DIRECTORY` (for state that the undo needs). An
undo that restored the node, but not in the expected way, reports that in `$trouble`.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import dataclass

UNIT = "langflow-ha-drill-undo"
DIRECTORY = "/run/langflow-ha-drill"
TABLE = "langflow_ha_drill"
DATABASE_DISK = "/var/lib/postgresql"
FILLER = f"{DATABASE_DISK}/langflow-ha-drill.filler"
"""The file that fills a disk. Unlike the undo script in DIRECTORY, it survives a power loss."""


@dataclass(frozen=True, slots=True)
class Fault:
    """One fault. Its scripts arrive on standard input, so commands that might read it need `</dev/null`."""

    id: str
    inject: str = ""
    undo: str = ""
    power: bool = False
    """Cut the node's power instead of running `inject`."""
    needs_second: bool = False
    """`$PEERS4` must not be empty."""
    first: Fault | None = None
    """A fault that is injected before `inject` (or the power cut) and reverted after `undo`."""
    first_group: str = "balancer"
    """The inventory group on whose nodes `first` is injected."""
    first_on_targets: bool = True
    """Whether `first` is also injected on the targets."""
    inject_s: float = 20.0
    """Timeout for `inject`."""
    undo_s: float = 30.0
    """Timeout for `undo`."""


@dataclass(frozen=True, slots=True)
class Around:
    """The site's addresses and the target names that are available to a fault script."""

    peers4: Sequence[str] = ()
    peers6: Sequence[str] = ()
    vips4: Sequence[str] = ()
    vips6: Sequence[str] = ()
    targets: Sequence[str] = ()


def injection_script(fault: Fault, around: Around, undo_after_s: int) -> str:
    """Return the script that arms the undo timer, prints the time and injects the fault.

    `set -e` prevents the injection if the timer cannot be armed. The printed time (seconds since the epoch) is taken immediately before the
    fault.
    """
    undo = undo_file(fault, around.targets)
    return f"""\
set -eu
PEERS4={shlex.quote(", ".join(around.peers4))}
PEERS6={shlex.quote(", ".join(around.peers6))}
VIPS4={shlex.quote(", ".join(around.vips4))}
VIPS6={shlex.quote(", ".join(around.vips6))}
TARGETS={shlex.quote(" ".join(around.targets))}
DIRECTORY={DIRECTORY}
mkdir -p {DIRECTORY}
echo $$ > {DIRECTORY}/{fault.id}.pid
trap 'rm -f {DIRECTORY}/{fault.id}.pid' EXIT
cat > {DIRECTORY}/{fault.id}.sh <<'UNDO'
{undo}UNDO
systemd-run --quiet --collect --unit={UNIT}-{fault.id} --on-active={undo_after_s}s \
  --timer-property=AccuracySec=1s /bin/bash {DIRECTORY}/{fault.id}.sh
date +%s.%N
{fault.inject}
"""


def undo_file(fault: Fault, targets: Sequence[str] = ()) -> str:
    """Return the text of the idempotent undo script.

    It first kills an interrupted injection and its children, which may still be running and would inject the fault again.
    """
    return f"""\
TARGETS={shlex.quote(" ".join(targets))}
DIRECTORY={DIRECTORY}
end() {{ kill -STOP $1; for child in $(pgrep -P $1); do end $child; done; kill -KILL $1; }}
test ! -e {DIRECTORY}/{fault.id}.pid || end "$(cat {DIRECTORY}/{fault.id}.pid)" 2>/dev/null
{fault.undo}
rm -f {DIRECTORY}/{fault.id}.pid {DIRECTORY}/{fault.id}.sh
"""


def undo_script(fault: Fault, targets: Sequence[str] = ()) -> str:
    """Return the script that reverts the fault now and disarms the timer.

    The timer is disarmed last, in case the connection breaks during a long undo.
    """
    return f"""\
{undo_file(fault, targets)}systemctl stop {UNIT}-{fault.id}.timer 2>/dev/null || true
test -z "${{trouble:-}}" || {{ echo "$trouble" >&2; exit 1; }}
"""


def active_script() -> str:
    """Return a script that prints one line for each sign of an active drill on the node."""
    return f"""\
for file in {DIRECTORY}/*.sh; do test ! -e "$file" || echo "$file exists"; done
systemctl is-active -q '{UNIT}-*.timer' && echo "a timer {UNIT}-* is active"
nft list tables 2>/dev/null | sed -n 's/^table .* {TABLE}.*/firewall & exists/p'
test ! -e {FILLER} || echo "{FILLER} exists"
true
"""
