"""The verdict knows Keepalived's FAULT state, a full Valkey and etcd's alarms, and the agent starts with torn state files."""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable
from typing import Any

from lab_fixtures import until
from lab_valkey import valkey

Run = Callable[..., str]
Status = Callable[[], dict[str, Any]]

AGENT, KEEPALIVED = "/etc/langflow-ha/agent.json", "/etc/keepalived/keepalived.conf"
RESTART = "systemctl restart langflow-ha-agent keepalived"
# The lab has one network. This configures both daemons to track a second link, as vip_interface does.
TRACK = f"""
cp -p {AGENT} {KEEPALIVED} /run/
ip link add users0 type veth peer name users1
ip link set users0 up
ip link set users1 up
sed -i '1a "vip_interface": "users0",' {AGENT}
sed -i 's/^vrrp_instance .*/&\\n    track_interface {{\\n        users0\\n    }}/' {KEEPALIVED}
{RESTART}
"""
UNTRACK = f"""
cp -p /run/agent.json {AGENT}
cp -p /run/keepalived.conf {KEEPALIVED}
rm /run/agent.json /run/keepalived.conf
{RESTART}
ip link delete users0
"""
LAST_STATE = "journalctl -u keepalived -n 200 -o cat | grep -o 'Entering [A-Z]* STATE' | tail -n 1"
ETCD = "set -a; . /etc/etcd/etcdctl.env; "
RAISE_ALARM = """
import json, os, ssl, urllib.request
context = ssl.create_default_context(cafile=os.environ["ETCDCTL_CACERT"])
context.load_cert_chain(os.environ["ETCDCTL_CERT"], os.environ["ETCDCTL_KEY"])
url = os.environ["ETCDCTL_ENDPOINTS"].split(",")[0] + "/v3/maintenance/"
def post(path, **body):
    return json.load(urllib.request.urlopen(url + path, json.dumps(body).encode(), context=context))
post("alarm", action="ACTIVATE", alarm="CORRUPT", memberID=post("status")["header"]["member_id"])
"""


def standbys(status: Status) -> list[str]:
    until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster")
    return [
        n["name"] for n in status()["nodes"] if "balancer" in n["groups"] and not n["holds_vip"]
    ]


def test_the_verdict_is_no_while_every_standby_balancer_is_in_fault(
    on: Run, status: Status
) -> None:
    nodes = standbys(status)

    def all_in(state: str) -> bool:
        return all(state in on(node, LAST_STATE) for node in nodes)

    def explained() -> bool:
        because = " ".join(status()["verdict"]["because"])
        return all(f"{n}: users0 is down, so Keepalived is in FAULT" in because for n in nodes)

    try:
        for node in nodes:
            on(node, TRACK)
        until(lambda: all_in("BACKUP") and status()["verdict"]["can_fail_over"], "a yes", 60)
        for node in nodes:
            on(node, "ip link set users1 down")
        until(lambda: all_in("FAULT"), "Keepalived's FAULT state", 60)
        until(explained, "a no that names the link", 60)
    finally:
        for node in nodes:
            on(node, UNTRACK, check=False)
        until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster")


def test_the_agent_starts_with_torn_state_files(on: Run, status: Status) -> None:
    node = standbys(status)[0]
    events, canary = "/var/lib/langflow-ha/events.jsonl", "/var/lib/langflow-ha/canary"

    def state() -> dict[str, Any]:
        return next(n for n in status()["nodes"] if n["name"] == node)

    try:
        on(
            node,
            f"""
            systemctl stop langflow-ha-agent
            cd /run/langflow-ha
            truncate -s 9 handover.json
            truncate -s 0 vip-weight
            truncate -s -20 {events}
            truncate -s +512 handover.json vip-weight {events} {canary}
            systemctl start langflow-ha-agent
            """,
        )
        until(lambda: state()["standing"] == "fit", "a fit agent", 60)
        assert state()["canary"] == 1, "a canary whose share is lost must not get full traffic"
        after = on(node, f"tr '\\0' @ < {events}").rpartition("@\n")[2]
        assert json.loads(after.splitlines()[0])["node"] == node
    finally:
        on(node, f"rm -f {canary}; systemctl start langflow-ha-agent")
        until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster")


def reasons(status: Status) -> str:
    return " ".join(status()["verdict"]["because"])


def test_the_verdict_is_no_while_valkey_is_full(on: Run, status: Status) -> None:
    standbys(status)
    (master,) = status()["summary"]["valkey_masters"]
    limit = valkey(on, master, "config get maxmemory").split()[-1]
    try:
        valkey(on, master, "config set maxmemory 1")
        until(lambda: "Valkey is at its memory limit" in reasons(status), "a no for Valkey", 60)
    finally:
        valkey(on, master, f"config set maxmemory {limit}")
        standbys(status)


def test_the_verdict_is_no_while_etcd_has_an_alarm(on: Run, status: Status) -> None:
    standbys(status)
    try:
        on("n1", f"{ETCD}python3 -c {shlex.quote(RAISE_ALARM)}")
        until(lambda: "etcd has the alarm CORRUPT" in reasons(status), "a no for etcd", 60)
    finally:
        on("n1", f"{ETCD}etcdctl alarm disarm")
        standbys(status)
