"""A member that has missed too much to replay rejoins by itself, or `status` names the repair and the repair works."""

from __future__ import annotations

import re
import shlex

import pytest
from lab_code import run_code
from lab_commands import run
from lab_fixtures import until
from lab_valkey import VALKEY, valkey
from langflow_ha.dev.demo.steps import tool

ETCD = "set -a; . /etc/etcd/etcdctl.env; "
LOCAL_ETCD = (
    ETCD + "ETCDCTL_ENDPOINTS=$(sed -n 's/^ETCD_ADVERTISE_CLIENT_URLS=//p' /etc/etcd/etcd.env); "
)
WRITES = 16_000
"""More than the leader keeps in its log: etcd_snapshot_count, and 5,000 entries for slow members."""
WRITE = f"""
import base64, http.client, json, os, ssl, sys
context = ssl.create_default_context(cafile=os.environ["ETCDCTL_CACERT"])
context.load_cert_chain(os.environ["ETCDCTL_CERT"], os.environ["ETCDCTL_KEY"])
etcd = http.client.HTTPSConnection(os.environ["ETCDCTL_ENDPOINTS"].removeprefix("https://"), context=context)
for number in range(1, {WRITES} + 1):
    key, value = (base64.b64encode(text.encode()).decode() for text in (sys.argv[1], str(number)))
    etcd.request("POST", "/v3/kv/put", json.dumps(dict(key=key, value=value)))
    answer = etcd.getresponse()
    assert (answer.status, bool(answer.read())) == (200, True)
"""
FLOOD = "for _ = 1, 32 do redis.call('set', KEYS[1], string.rep('x', 1048576), 'ex', 60) end"


def other_than(node):
    return "n2" if node == "n1" else "n1"


def etcd_has(on, node, key):
    read = f"{LOCAL_ETCD}etcdctl get --consistency=s --print-value-only {key}"
    return on(node, read, check=False).strip()


def test_etcd_catches_up_from_a_snapshot(on, node, code):
    on(node, "systemctl stop etcd")
    try:
        until(
            lambda: "OK" in on(other_than(node), f"{LOCAL_ETCD}etcdctl put {code} 0", False),
            "a leader",
        )
        on(other_than(node), f"{LOCAL_ETCD}python3 -c {shlex.quote(WRITE)} {code}")
    finally:
        on(node, "systemctl start --no-block etcd")

    until(lambda: etcd_has(on, node, code) == str(WRITES), "the last write")
    started = "_SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID etcd)"
    assert "applied snapshot" in on(node, f"journalctl --sync; journalctl {started}")


def test_a_damaged_etcd_that_starts_before_the_others_rejoins(lab, on, node, code):
    on(node, f"{LOCAL_ETCD}etcdctl put {code} kept")
    data = "/var/lib/etcd/langflow-ha"
    members = [each.name for each in lab.nodes if "etcd" in each.groups]
    try:
        for member in members:
            on(member, "systemctl stop etcd")
        since = on(node, "date +%s").strip()
        on(node, f"rm -rf {data}/member.damaged; truncate -s 9000 {data}/member/snap/db")
        on(node, "systemctl start --no-block etcd")
        journal = f"journalctl --unit=etcd --since=@{since}"
        until(lambda: "could not rebuild" in on(node, journal), "a rebuild without a quorum")
    finally:
        for member in members:
            on(member, "systemctl start --no-block etcd")

    until(lambda: etcd_has(on, node, code) == "kept", "the rebuilt member")
    assert on(node, f"{ETCD}etcdctl member list").count(", started,") == len(members)
    # The copy would block the next rebuild for a day.
    on(node, f"rm -r {data}/member.damaged")


def test_a_damaged_etcd_rebuilds_itself_once_and_then_as_status_says(
    on, status, advice, playbook, node, code
):
    on(other_than(node), f"{LOCAL_ETCD}etcdctl put {code} kept")
    data = "/var/lib/etcd/langflow-ha"
    damage = f"systemctl stop etcd; truncate -s 9000 {data}/member/snap/db; systemctl start --no-block etcd"

    on(node, damage)
    until(lambda: etcd_has(on, node, code) == "kept", "the rebuilt member")
    assert on(node, f"stat -c %s {data}/member.damaged/snap/db").strip() == "9000"

    on(node, damage)
    assert "move its data directory" in advice(node, "etcd does not start")
    assert not status()["verdict"]["can_fail_over"]
    on(node, f"systemctl stop etcd; mv {data} /var/lib/etcd/{code}")
    playbook("site.yml")

    assert etcd_has(on, node, code) == "kept"


def test_a_standby_with_a_torn_control_file_is_repaired_as_status_says(on, advice, node):
    on(node, "systemctl stop patroni; truncate -s 9 /var/lib/postgresql/*/*/global/pg_control")

    on(node, re.findall("`(.*?)`", advice(node, "Patroni is not running"))[0])
    command = advice(node, "its PostgreSQL standby is down").rpartition("database node: ")[2]
    on(node, f"echo y | {command}")

    receiver = 'cd /; runuser -u postgres -- psql -XAtc "SELECT status FROM pg_stat_wal_receiver"'
    until(lambda: on(node, receiver, check=False).strip() == "streaming", "the new clone")


def test_a_valkey_master_that_missed_a_failover_returns_as_a_replica(on, status, node, code):
    (old,) = status()["summary"]["valkey_masters"]
    units = f"$(basename {VALKEY})-sentinel $(basename {VALKEY})-server"

    def successor():
        return next((n for n in status()["summary"]["valkey_masters"] if n != old), "")

    on(old, f"systemctl stop {units}")
    try:
        new = until(successor, "a new master")
        until(lambda: valkey(on, new, f"set {code} kept ex 600").strip() == "OK", "a write")
        # More than the replication backlog holds.
        valkey(on, new, f"eval {shlex.quote(FLOOD)} 1 {code}-flood")
    finally:
        on(old, f"systemctl start --no-block {units}")

    until(lambda: valkey(on, old, f"get {code}").strip() == "kept", "the missed write")
    assert status()["summary"]["valkey_masters"] == [new]


@pytest.mark.anyio
async def test_a_node_that_missed_a_rotation_is_repaired_as_status_says(
    site, on, status, advice, power, playbook, user, node
):
    """rotate_secrets.yml needs all nodes, so a node misses it by being reverted to a VM snapshot."""
    files = f"/etc/langflow* /etc/patroni /etc/$(basename {VALKEY}) {VALKEY}/*.conf"
    on(node, f"tar -cPf /root/snapshot.tar {files}")
    run(site, tool("langflow-ha"), "secrets", "rotate", "database", "valkey", "store")
    playbook("rotate_secrets.yml")
    units = f"langflow $(basename {VALKEY})-sentinel $(basename {VALKEY})-server"
    on(node, f"systemctl stop {units}; tar -xPf /root/snapshot.tar; rm /root/snapshot.tar")
    power(node, "off", "on")

    assert "Run playbooks/site.yml" in advice(node, "rejects LangFlow's password")
    assert not status()["verdict"]["can_fail_over"]
    (command,) = re.findall("`(.*)`", advice(node, "Valkey has an outdated password"))
    on(node, command)
    playbook("site.yml")

    assert await run_code(user.on(node), "pass", "back") == "back"


def test_a_node_boots_with_torn_configuration_files(on, power, node):
    cut = "/etc/patroni/config.yml /etc/langflow/langflow.env /etc/minio/minio.env"
    empty = "/etc/langflow-ha/firewall.nft /etc/systemd/system/langflow-ha-agent.service"
    padded = "/etc/etcd/etcd.env /etc/haproxy/haproxy.cfg /etc/langflow-ha/tls/node.crt"
    files = f"{cut} {empty} {padded}"
    copied = f'for file in {files}; do cmp "$file" "/var/lib/langflow-ha-config$file"; done'
    until(
        lambda: not on(node, f"systemctl start langflow-ha-config-copy; {copied}", False), "a copy"
    )
    before = on(node, f"sha256sum {files}; stat -c '%U %G %a' {files}")

    on(node, f"truncate -s 20 {cut}; truncate -s 0 {empty}; truncate -s +512 {padded}")
    power(node, "off", "on")

    units = "langflow-ha-agent etcd patroni haproxy minio langflow"
    until(
        lambda: set(on(node, f"systemctl is-active {units}", False).split()) == {"active"},
        units,
        300,
    )
    assert on(node, f"sha256sum {files}; stat -c '%U %G %a' {files}") == before
    assert "policy drop" in on(node, "nft list table inet langflow_ha")
