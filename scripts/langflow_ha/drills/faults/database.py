"""D: PostgreSQL, Patroni and etcd."""

from __future__ import annotations

from langflow_ha.drills.faults.common import NO_TABLE, OWN_DISK, lost
from langflow_ha.drills.faults.script import DATABASE_DISK, FILLER, TABLE, Fault

# Filters by user postgres, so that this node's Patroni loses all etcd members, including the local one. etcd runs as another user and is
# unaffected, as are PostgreSQL, replication and clients.
_ETCD_CUT = f"""\
owner=$(id -u postgres)
nft -f - <<RULES
table inet {TABLE} {{
  chain output {{
    type filter hook output priority -200;
    meta skuid $owner tcp dport {{ 2379, 2380 }} drop
  }}
}}
RULES"""

_PATRONICTL = "patronictl -c /etc/patroni/patronictl.yaml"
_IS_PAUSED = f"{_PATRONICTL} show-config | grep -q '^pause: true'"
# Runs on every other database node, in case one of them is lost too. Patroni rejects a second pause or resume, so the result is read from
# the configuration in etcd.
_PAUSED = Fault(
    "patroni_paused",
    f"{_PATRONICTL} pause --wait </dev/null >/dev/null 2>&1 || true; {_IS_PAUSED}",
    f"{_PATRONICTL} resume </dev/null >/dev/null 2>&1\n"
    f"if {_IS_PAUSED}; then echo 'still paused' >&2; exit 1; fi",
    inject_s=60,
    undo_s=60,
)

# Runs on the standbys. Only their replication uses this port as the user postgres.
_REPLICATION_CUT = Fault(
    "replication_cut",
    f"""\
owner=$(id -u postgres)
port=$(runuser -u postgres -- psql -XAtd postgres -c 'show port' </dev/null)
nft -f - <<RULES
table inet {TABLE} {{
  chain output {{
    type filter hook output priority -200;
    meta skuid $owner tcp dport $port drop
  }}
}}
RULES
sleep 26""",
    NO_TABLE,
    inject_s=60,
)
# Runs on the other members, and acts on the primary. Patroni chooses the synchronous standby, which is the target.
_SWITCHED_OVER = Fault(
    "switched_over",
    f"""\
test "$(runuser -u postgres -- psql -XAtd postgres -c 'select pg_is_in_recovery()' </dev/null)" = f || exit 0
{_PATRONICTL} switchover --force </dev/null >/dev/null
sleep 4""",
    "true",
    inject_s=60,
)

# Checks again that the disk is dedicated, then fills it, including the blocks reserved for root. fallocate writes no data, so this is fast
# at any size. PostgreSQL keeps running while its existing files have free space. The checkpoint needs a new file and panics in
# CheckPointReplicationOrigin; forcing it avoids waiting for checkpoint_timeout (5 min).
_DISK_FULL = f"""\
{OWN_DISK}
touch {FILLER}
size=0
step=$(($(stat -f -c '%f * %S' {DATABASE_DISK}) / 4096))
while test $step -gt 0; do
  if fallocate -o $((size * 4096)) -l $((step * 4096)) {FILLER} 2>/dev/null; then size=$((size + step)); else step=$((step / 2)); fi
done
free=$(stat -f -c %a {DATABASE_DISK})
test $free -le 16 || {{ echo "$free blocks are still free" >&2; exit 1; }}
timeout 15 runuser -u postgres -- psql -XAtqc checkpoint postgres </dev/null >/dev/null 2>&1 || true"""

FAULTS: tuple[Fault, ...] = (
    # The postmaster is the oldest process with that name. Its children exit when it dies.
    Fault(
        "postgres_killed",
        "kill -KILL $(pgrep -o -u postgres -x postgres)",
        "systemctl start --no-block patroni.service",
    ),
    # PostgreSQL keeps running, because the unit has KillMode=process.
    Fault(
        "patroni_killed",
        "systemctl kill --kill-who=main --signal=KILL patroni.service",
        "systemctl start --no-block patroni.service",
    ),
    Fault(
        "patroni_frozen",
        "systemctl kill --kill-who=main --signal=STOP patroni.service",
        "systemctl kill --kill-who=main --signal=CONT patroni.service;"
        " systemctl start --no-block patroni.service",
    ),
    Fault(
        "postgres_frozen",
        "pkill -STOP -u postgres -x postgres",
        "pkill -CONT -u postgres -x postgres; systemctl start --no-block patroni.service",
    ),
    Fault("etcd_cut", _ETCD_CUT, NO_TABLE),
    # Runs as root with the certificates and password in patronictl.yaml, like the kit's own restarts.
    Fault(
        "switchover",
        "patronictl -c /etc/patroni/patronictl.yaml switchover --force >/dev/null",
        "true",
        inject_s=60,
    ),
    Fault(
        "disk_full",
        _DISK_FULL,
        f"rm -f {FILLER}; systemctl start --no-block patroni.service",
        inject_s=60,
    ),
    lost("etcd"),
    # This kills PostgreSQL too, because the signal goes to all processes of the unit.
    lost("patroni"),
    Fault(
        "power_while_paused",
        power=True,
        first=_PAUSED,
        first_group="postgresql",
        first_on_targets=False,
    ),
    *(
        Fault(name, power=True, first=first, first_group="postgresql", first_on_targets=False)
        for name, first in (
            ("power_after_switchover", _SWITCHED_OVER),
            ("power_without_standbys", _REPLICATION_CUT),
        )
    ),
)
