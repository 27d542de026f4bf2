"""Faults that need a separate kernel per node: network delay, packet loss and clock changes."""

from __future__ import annotations

from langflow_ha.drills.faults.script import Fault


def _degraded_link(emulation: str, *ports: int) -> str:
    """Apply `emulation` (tc-netem) to packets sent to the peers, limited to TCP `ports` if any are given.

    Only these packets use the fourth band, so clients and SSH are unaffected.
    """
    port_matches = [
        f"match ip {side} {port} 0xffff" for port in ports for side in ("sport", "dport")
    ]
    matches = "\n".join(
        f'  tc filter add dev "$device" parent 1: protocol ip u32 match ip dst "$peer" {match} flowid 1:4'
        for match in port_matches or [""]
    )
    return f"""\
peers=$(echo "$PEERS4" | tr -d ,)
device=$(ip -o route get ${{peers%% *}} | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p')
tc qdisc show dev "$device" root | grep -q ' 0: ' || {{ echo "$device already has traffic shaping" >&2; exit 1; }}
echo "$device" > $DIRECTORY/device
tc qdisc add dev "$device" root handle 1: prio bands 4
tc qdisc add dev "$device" parent 1:4 netem {emulation}
for peer in $peers; do
{matches}
done"""


_GOOD_LINK = """\
test ! -e $DIRECTORY/device || tc qdisc del dev "$(cat $DIRECTORY/device)" root 2>/dev/null
rm -f $DIRECTORY/device"""


def _clock(seconds: int) -> str:
    """Shift the clock by `seconds`, and save the original time with the uptime for the undo.

    Time synchronisation is stopped, because the drill tests the period before it would correct the clock.
    """
    return f"""\
echo "$(date +%s.%N) $(cut -d' ' -f1 /proc/uptime)" > $DIRECTORY/clock
for unit in chrony systemd-timesyncd ntpsec; do
  systemctl is-active -q $unit || continue
  echo $unit >> $DIRECTORY/clock.units
  systemctl stop $unit
done
date -s "@$(awk '{{ printf "%.3f", $1 + {seconds} }}' $DIRECTORY/clock)" >/dev/null"""


_CLOCK_RIGHT = """\
if test -e $DIRECTORY/clock; then
  read before began < $DIRECTORY/clock
  date -s "@$(awk -v before="$before" -v began="$began" '{ printf "%.3f", before + $1 - began }' /proc/uptime)" >/dev/null
  for unit in $(cat $DIRECTORY/clock.units 2>/dev/null); do systemctl start $unit; done
  rm -f $DIRECTORY/clock $DIRECTORY/clock.units
fi"""

FAULTS: tuple[Fault, ...] = (
    Fault("links_poor", _degraded_link("delay 100ms loss 10%"), _GOOD_LINK, needs_second=True),
    Fault(
        "etcd_slow",
        _degraded_link("delay 200ms loss 5%", 2379, 2380),
        _GOOD_LINK,
        needs_second=True,
    ),
    Fault("clock_ahead", _clock(60), _CLOCK_RIGHT),
    Fault("clock_behind", _clock(-60), _CLOCK_RIGHT),
)
