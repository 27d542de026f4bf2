"""etcd's leadership moves away from the primary, against scripted members."""

from __future__ import annotations

import pytest
from langflow_ha.node.fast_failover.etcd_leader import Mover
from langflow_ha.node.lib.etcd import EtcdError, Gateway

from tests.support.fast_failover import HEADER, make, time_to_live, transaction

OWN_ID = HEADER["member_id"]


class Members:
    """n2 is the local member, the primary and etcd's leader. n1 is the synchronous standby."""

    def __init__(self):
        self.leader = OWN_ID
        self.primary = "n2"
        self.settings = None
        self.down = set()
        self.refusal = None
        self.listed = [
            {"ID": id_, "name": f"n{n}", "clientURLs": [f"https://192.0.2.{n}:2379"]}
            for n, id_ in ((1, "11"), (2, OWN_ID), (3, "33"))
        ]
        self.mover = Mover(make(), self.connect)

    def connect(self, etcd, timeout):
        gateway = Gateway(etcd, timeout)
        gateway.post = lambda path, body: self.answer(etcd.address, path, body)
        return gateway

    def answer(self, address, path, body):
        if address in self.down:
            raise ConnectionRefusedError
        if path == "/v3/maintenance/transfer-leadership":
            if self.refusal:
                raise self.refusal
            self.leader = body["targetID"]
            return {}
        sync = {"leader": self.primary, "sync_standby": "n1"}
        return {
            "/v3/maintenance/status": {"header": HEADER, "leader": self.leader},
            "/v3/cluster/member/list": {"members": self.listed},
            "/v3/kv/txn": transaction(self.primary, sync, self.settings),
            "/v3/lease/timetolive": time_to_live(),
        }[path]

    def checks(self, count):
        return [event and event.event for event in (self.mover.check() for _ in range(count))]


def test_the_second_check_moves_the_leader_to_the_asynchronous_standby():
    members = Members()
    assert members.checks(4) == [None, "etcd_leader_moved", None, None]
    assert members.leader == "33"


@pytest.mark.parametrize("unfit", ["down", "learner", "never started"])
def test_the_synchronous_standby_leads_if_no_other_member_can(unfit):
    members = Members()
    if unfit == "down":
        members.down = {"192.0.2.3"}
    elif unfit == "learner":
        members.listed[2]["isLearner"] = True
    else:
        members.listed[2] = {"ID": "33"}
    members.checks(2)
    assert members.leader == "11"


@pytest.mark.parametrize(
    "change",
    [
        {"primary": "n3"},
        {"primary": None},
        {"leader": "11"},
        {"settings": {"pause": True}},
        {"down": ["192.0.2.2"]},
        {"down": ["192.0.2.1", "192.0.2.3"]},
    ],
    ids=str,
)
def test_a_change_after_the_first_check_prevents_the_move(change):
    members = Members()
    members.checks(1)
    vars(members).update(change)
    before = members.leader
    assert members.checks(3) == [None] * 3
    assert members.leader == before


def test_a_refused_move_is_reported_and_repeated_after_two_checks():
    members = Members()
    members.refusal = EtcdError("unhealthy cluster")
    assert members.checks(4) == [None, "etcd_leader_not_moved"] * 2
