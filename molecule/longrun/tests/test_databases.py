"""A standby returns after its WAL is gone, the primary outlasts an etcd election, and Valkey starts with a torn append-only file."""

from __future__ import annotations

import json
from collections.abc import Callable

from lab_fixtures import until
from lab_valkey import VALKEY, valkey

On = Callable[..., str]
LEAD_ETCD = """
set -a; . /etc/etcd/etcdctl.env
etcdctl move-leader $(etcdctl member list | grep -F "$(sed -n 's/^ETCD_ADVERTISE_CLIENT_URLS=//p' /etc/etcd/etcd.env)" | cut -d, -f1)
"""
STALL_DISK = """
timeout 3.5 strace -f -qq -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_enter=3s -p $(systemctl show -P MainPID etcd) &
sleep 0.3
etcdctl put /test-stall now || true
wait $! || [ $? = 124 ]
"""
PSQL = "cd /; runuser -u postgres -- psql -XAtq"


def members(on: On, node: str) -> dict[str, tuple[str, str]]:
    """Return each Patroni member's role and state."""
    listed = json.loads(on(node, "patronictl list --format json 2>/dev/null"))
    return {member["Member"]: (member["Role"], member["State"]) for member in listed}


def with_role(on: On, role: str) -> str:
    def look() -> str:
        return next((name for name, (has, _) in members(on, "n1").items() if has == role), "")

    return until(look, f"a member with the role {role}")


def test_a_standby_whose_wal_is_gone_streams_again(on: On, code: str) -> None:
    primary, standby = with_role(on, "Leader"), with_role(on, "Replica")
    scope = json.loads(on(primary, "patronictl list --format json 2>/dev/null"))[0]["Cluster"]
    ttl = on(primary, "patronictl show-config | sed -n 's/^member_slots_ttl: //p'").strip()

    def sql(node: str, *statements: str) -> str:
        return on(node, PSQL + "".join(f' -c "{each}"' for each in statements)).strip()

    def streams() -> bool:
        return members(on, primary).get(standby, ("", ""))[1] == "streaming"

    def wal_is_gone() -> bool:
        write = ("select pg_logical_emit_message(true, 'x', 'x')", "select pg_switch_wal()")
        sql(primary, *write * 3, "checkpoint")
        kept = f"select count(*) from pg_ls_waldir() where name ~ '^[0-9A-F]{{24}}$' and name <= '{last}'"
        return sql(primary, kept) == "0"

    try:
        on(primary, "patronictl edit-config --force --quiet --set member_slots_ttl=0")
        on(standby, "systemctl stop patroni")
        last = sql(primary, "select pg_walfile_name(pg_current_wal_lsn() + 16777216)")
        sql(primary, f"create table {code} as select 42 as answer")
        until(wal_is_gone, "the primary to delete the standby's WAL")
        on(standby, "systemctl start patroni")
        read = f'{PSQL} -c "select answer from {code}"'
        until(lambda: on(standby, read, check=False).strip() == "42", "the new row", seconds=300)
        until(streams, "the standby to stream")
        assert "cloning it" in on(standby, "journalctl -u langflow-ha-stuck-standby --since=-10min")
        assert with_role(on, "Leader") == primary
    finally:
        on(
            primary,
            f"patronictl edit-config --force --quiet --set member_slots_ttl={ttl or 'null'}",
        )
        sql(primary, f"drop table if exists {code}")
        on(standby, "systemctl start patroni")
        if not streams():
            on(primary, f"patronictl reinit --force {scope} {standby}", check=False)
        until(streams, "the standby to stream")


def test_the_primary_stays_when_a_slow_disk_costs_etcd_its_leadership(on: On, primary: str) -> None:
    """The member answers the lease renewal that was waiting with "not a primary lessor"."""
    on(primary, "apt-get install --yes --no-install-recommends strace")
    since = on(primary, "date +%s").strip()
    for _ in range(8):
        on(primary, f"{LEAD_ETCD}sleep 1{STALL_DISK}sleep 4")
    journal = on(primary, f"journalctl --sync; journalctl -u patroni --since=@{since}")
    assert "Demoting self" not in journal
    assert with_role(on, "Leader") == primary


def test_valkey_starts_with_zeros_at_the_end_of_its_append_only_file(on: On, code: str) -> None:
    roles = {node: valkey(on, node, "role").split()[0] for node in ("n1", "n2", "n3")}
    master, replica = (next(n for n in roles if roles[n] == role) for role in ("master", "slave"))
    unit = f"$(basename {VALKEY})-server"

    def replicates() -> bool:
        return "master_link_status:up" in valkey(on, replica, "info replication")

    valkey(on, master, f"set {code} kept ex 600")
    try:
        on(replica, f"systemctl stop {unit}")
        torn = on(replica, f"ls -v {VALKEY}/appendonlydir/*.incr.aof | tail -1").strip()
        digest = on(replica, f"head -c 512 /dev/zero >> {torn}; sha256sum < {torn}").split()[0]
        on(replica, f"systemctl start --no-block {unit}")
        until(replicates, "the damaged member to replicate", seconds=90)
        assert valkey(on, replica, f"get {code}").strip() == "kept"
        assert digest in on(replica, f"sha256sum {VALKEY}/damaged/appendonlydir.*/*")
    finally:
        if not replicates():
            on(replica, f"systemctl stop {unit}; rm -rf {VALKEY}/appendonlydir")
            on(replica, f"systemctl start {unit}")
        until(replicates, "the member to replicate")
