"""The rebuild of an etcd member with damaged data. molecule/absence runs it against a real cluster."""

from __future__ import annotations

import json
import subprocess

import pytest

from tests.support.postgresql import load

script = load("etcd/rebuild")

PEER = "https://198.18.10.13:2380"
CLIENTS = [f"https://198.18.10.{number}:2379" for number in (11, 12, 13)]
OTHERS = [{"ID": n, "name": f"n{n}", "peerURLs": [f"url{n}"]} for n in (1, 2)]


def starts(*messages):
    return [{"MESSAGE": text, "_SYSTEMD_INVOCATION_ID": n} for n, text in enumerate(messages)]


@pytest.mark.parametrize(
    ("message", "count"),
    [
        ("panic: failed to recover v3 backend from snapshot", 3),
        ("fatal error: fault", 3),
        ('{"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch"}', 3),
        ('{"level":"fatal","error":"write /var/lib/etcd/wal/0.tmp: no space left on device"}', 0),
        ('{"level":"fatal","error":"listen tcp: bind: cannot assign requested address"}', 0),
        ('{"level":"warn","error":"snap: crc mismatch"}', 0),
    ],
)
def test_only_crashes_on_damaged_data_count(message, count):
    assert script.crashes(starts(message, message, message)) == count


def test_one_crash_counts_once():
    assert script.crashes(starts("panic: a") + starts("panic: b")) == 1


class Member:
    def __init__(self, directory):
        self.data, self.settings = directory / "member", directory
        self.listed = [{"ID": 255, "name": "n3", "peerURLs": [PEER]}]
        self.clients, self.fails, self.calls = CLIENTS, "", []
        self.refusals, self.dies_after = 0, 0
        self.data.mkdir()

    def etcdctl(self, _, *words, env):
        assert env["ETCDCTL_ENDPOINTS"] == ",".join(CLIENTS[:2])
        if words[1] == self.fails:
            raise subprocess.CalledProcessError(1, words)
        if words[1] == "add" and self.refusals:
            self.refusals -= 1
            raise subprocess.CalledProcessError(1, words)
        self.calls.append(" ".join(words[1:]))
        changed = {"remove": [], "add": [*self.listed, {"ID": 31, "peerURLs": [PEER]}]}
        self.listed = changed.get(words[1], self.listed)
        if len(self.calls) == self.dies_after:
            raise SystemExit
        return json.dumps({"members": OTHERS + self.listed})

    def rebuild(self, **more):
        (self.settings / "etcdctl.env").write_text(f"ETCDCTL_ENDPOINTS={','.join(self.clients)}\n")
        own = {"ETCD_NAME": "n3", "ETCD_DATA_DIR": str(self.settings), "PATH": ""}
        own |= {"ETCD_INITIAL_ADVERTISE_PEER_URLS": PEER, "ETCD_ADVERTISE_CLIENT_URLS": CLIENTS[2]}
        return script.rebuild(own, self.settings, **more)


@pytest.fixture
def member(tmp_path, monkeypatch):
    made = Member(tmp_path)
    monkeypatch.setattr(script, "output", made.etcdctl)
    monkeypatch.setattr(script.time, "sleep", lambda _: None)
    return made


def changes(member):
    return [call for call in member.calls if call.startswith(("remove", "add"))]


def test_the_member_gets_a_new_identity_at_most_once_a_day(member):
    member.rebuild()
    assert changes(member) == ["remove ff", f"add n3 --peer-urls={PEER}"]
    assert (member.settings / "bootstrap.env").read_text() == (
        f'ETCD_INITIAL_CLUSTER="n1=url1,n2=url2,n3={PEER}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n'
    )
    assert (member.data.exists(), member.data.with_suffix(".damaged").exists()) == (False, True)

    member.data.mkdir()
    assert "twice in a day" in member.rebuild()
    assert member.data.exists()


@pytest.mark.parametrize("step", ["health", "remove", "add"])
def test_the_data_stays_if_a_step_fails(member, step):
    member.fails = step
    with pytest.raises(subprocess.CalledProcessError):
        member.rebuild()
    assert member.data.exists()
    assert any("remove" in call for call in member.calls) == (step == "add")


@pytest.mark.parametrize(
    "listed", [[], [{"ID": 1, "name": "n3", "peerURLs": ["https://198.18.10.99:2380"]}]]
)
def test_a_removed_or_replaced_member_does_not_add_itself(member, listed):
    member.listed = listed
    assert "has no member n3" in member.rebuild()
    assert member.calls == ["health", "list --write-out=json"]


def test_a_single_member_keeps_its_data(member):
    member.clients = CLIENTS[2:]
    assert "no other member" in member.rebuild()
    assert member.data.exists()


def test_a_refused_addition_is_repeated(member):
    member.refusals = 3
    assert "joins as a new member" in member.rebuild()


@pytest.mark.parametrize("call", range(1, 6))
def test_an_interrupted_rebuild_resumes(member, call):
    member.dies_after = call
    with pytest.raises(SystemExit):
        member.rebuild()
    assert "joins as a new member" in member.rebuild()
    assert changes(member) == ["remove ff", f"add n3 --peer-urls={PEER}"]


def interrupt(member, step):
    member.fails = step
    with pytest.raises(subprocess.CalledProcessError):
        member.rebuild()
    member.fails = ""


@pytest.mark.parametrize("url", [PEER, "elsewhere"])
def test_a_rebuild_does_not_resume_after_an_operator_replaced_the_member(member, url):
    interrupt(member, "add")
    member.listed = [{"ID": 9, "name": "n3", "peerURLs": [url]}]
    assert "not rebuilding" in member.rebuild()
    assert changes(member) == ["remove ff"]


@pytest.mark.parametrize(("step", "stays"), [("remove", True), ("add", False)])
def test_without_new_crashes_only_a_removed_member_resumes(member, step, stays):
    interrupt(member, step)
    member.rebuild(damaged=False)
    assert member.data.exists() == stays
