"""Faults of a whole node: power loss, network partitions and freezes, plus the no-op fault of the control run."""

from __future__ import annotations

from langflow_ha.drills.faults.common import NO_TABLE
from langflow_ha.drills.faults.script import TABLE, Fault


def _cut(*directions: str) -> str:
    """Drop packets from the peers (`input`), to the peers (`output`), or both.

    This includes established connections. Clients and SSH are unaffected.
    """
    side = {"input": "saddr", "output": "daddr"}
    chains = "".join(
        f"""\
  chain {direction} {{
    type filter hook {direction} priority -200;
    ip {side[direction]} {{ $PEERS4 }} drop
    $(six {side[direction]})
  }}
"""
        for direction in directions
    )
    return f"""\
six() {{ test -z "$PEERS6" || echo "ip6 $1 {{ $PEERS6 }} drop"; }}
nft -f - <<RULES
table inet {TABLE} {{
{chains}}}
RULES"""


# Cuts the link to the synchronous standby, the peer that commits depend on. Only TCP is blocked, because cutting VRRP between two of three
# nodes is a separate fault that affects VIP ownership.
_LINK_CUT = f"""\
peer=$(runuser -u postgres -- psql -XAtd postgres -c \\
  "select host(client_addr) from pg_stat_replication where sync_state in ('sync', 'quorum') limit 1" </dev/null)
test -n "$peer" || {{ echo "no synchronous standby is connected" >&2; exit 1; }}
case $peer in *:*) family=ip6 ;; *) family=ip ;; esac
nft -f - <<RULES
table inet {TABLE} {{
  chain input {{
    type filter hook input priority -200;
    $family saddr $peer meta l4proto tcp drop
  }}
  chain output {{
    type filter hook output priority -200;
    $family daddr $peer meta l4proto tcp drop
  }}
}}
RULES"""  # noqa: S608 - a query without a parameter

# Simulates a paused VM on the network: no packets to or from peers, and no replies for the VIP. ARP is blocked too, because the kernel
# would still answer it. systemd keeps running for the undo timer, and SSH for the controller.
_SILENT = f"""\
six() {{ test -z "$PEERS6" || echo "ip6 $1 {{ $PEERS6 }} drop"; }}
vip6() {{
  test -z "$VIPS6" || echo "ip6 $1 {{ $VIPS6 }} drop"
  test -z "$VIPS6" || test $1 = saddr || echo "icmpv6 type nd-neighbor-solicit drop"
}}
nft -f - <<RULES
table inet {TABLE} {{
  chain input {{
    type filter hook input priority -200;
    ip saddr {{ $PEERS4 }} drop
    ip daddr {{ $VIPS4 }} drop
    $(six saddr)
    $(vip6 daddr)
  }}
  chain output {{
    type filter hook output priority -200;
    ip daddr {{ $PEERS4 }} drop
    ip saddr {{ $VIPS4 }} drop
    $(six daddr)
    $(vip6 saddr)
  }}
}}
table arp {TABLE} {{
  chain input {{
    type filter hook input priority -200;
    arp operation request arp daddr ip {{ $VIPS4 }} drop
  }}
}}
RULES"""
# Matches the drill's watchers, which run over SSH and would otherwise keep sampling.
_WATCHERS = """-f 'python3 -u - [{]"vips"'"""
# Sends SIGSTOP to every process of every running service. `systemctl freeze` needs cgroup v2, whereas signals also work with v1. Service
# watchdogs are disabled, because systemd keeps running and would kill the frozen services.
_FROZEN = f"""\
units=$(systemctl list-units --type=service --state=running --plain --no-legend | awk \\
  '$1 !~ /^(ssh|dbus|systemd-|user@|langflow-ha-drill)/ {{ print $1 }}')
systemctl service-watchdogs no
{_SILENT}
systemctl kill --signal=STOP $units
pkill -STOP {_WATCHERS} || true"""
_THAWED = f"""\
pkill -CONT {_WATCHERS}
systemctl kill --signal=CONT '*.service' 2>/dev/null
nft delete table arp {TABLE} 2>/dev/null
{NO_TABLE}
sleep 1
systemctl service-watchdogs yes"""

FAULTS: tuple[Fault, ...] = (
    Fault("none", "true", "true"),
    Fault("power", power=True),
    Fault("cut_off", _cut("input", "output"), NO_TABLE, needs_second=True),
    Fault("deaf", _cut("input"), NO_TABLE, needs_second=True),
    Fault("mute", _cut("output"), NO_TABLE, needs_second=True),
    Fault("link_cut", _LINK_CUT, NO_TABLE, needs_second=True),
    Fault("host_frozen", _FROZEN, _THAWED, needs_second=True),
)
