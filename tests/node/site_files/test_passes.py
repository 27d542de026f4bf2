"""The commands, with a shell script in place of rclone and without a network."""

from __future__ import annotations

import json
import signal
import time
from dataclasses import asdict
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.node.site_files import cli, decide, endpoints, held, rclone
from langflow_ha.node.site_files.config import Store, Tenant

from tests.support.site_files import configured

FOLLOWING = {
    "mode": "following",
    "writer": "north",
    "peer": "north",
    "database_role": "standby_leader",
}
SETPRIV = 'while [ "${1#--}" != "$1" ]; do shift; done; exec "$@"'


def source(has: int, lacks: int) -> str:
    """Return the script of an rclone whose source has and lacks so many of this site's files."""
    return f"""[ $1 != size ] || echo '{{"count": {has}}}'
    [ $1 != lsf ] || printf '.langflow-ha-deleted/%s/\\n' 2001-01-01 9999-01-01
    for word; do case $word in
      --log-file=*) seq -f '{{"skipped": "delete", "object": "u/%g"}}' {lacks} > ${{word#*=}};;
      --backup-dir=*) touch moved;;
    esac; done"""


class Node:
    """A database node of the standby site."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.dead: set[str] = set()
        self.probe_status = 404
        self.status()
        self._program("setpriv", SETPRIV)
        (path / "calls").touch()

    def _program(self, name: str, script: str) -> None:
        (self.path / name).write_text(f"#!/bin/sh\ncd {self.path}\n{script}\n")
        (self.path / name).chmod(0o700)

    def status(self, **changes: Any) -> None:
        (self.path / "status.json").write_text(
            json.dumps(FOLLOWING | {"at": time.time()} | changes)
        )

    def answer(self, endpoint: str, _path: str = "/") -> int:
        return 0 if endpoint in self.dead or (self.path / "outage").exists() else self.probe_status

    def run(self, *command: str, script: str = "", **changes: Any) -> int:
        self._program("rclone", f'echo "$RCLONE_CONFIG_PEER_ENDPOINT $*" >> calls\n{script}')
        (self.path / "config").write_text(json.dumps(asdict(configured(self.path, **changes))))
        return cli.main(["--config", str(self.path / "config"), *command])

    def calls(self, word: int = 1) -> list[str]:
        """Return one word of each call of rclone: 0 is the other site's endpoint, and 1 the verb."""
        return [line.split(" ")[word] for line in (self.path / "calls").read_text().splitlines()]

    @property
    def complete(self) -> bool:
        return (self.path / "last.json").exists()


@pytest.fixture
def node(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Node:
    made = Node(tmp_path)
    monkeypatch.setitem(rclone.OPTIONS, "PATH", f"{tmp_path}:/usr/bin")
    monkeypatch.setattr(
        endpoints.Endpoints, "__init__", lambda self, _: setattr(self, "errors", {})
    )
    monkeypatch.setattr(endpoints.Endpoints, "status", made.answer)
    monkeypatch.setattr(cli, "ATTRIBUTE_CACHE_SECONDS", 0)
    monkeypatch.setattr(held, "TEXTFILE", tmp_path / "metrics")
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    return made


@pytest.mark.parametrize(
    "change", [{"at": 0}, {"mode": "writing"}, {"mode": "stopped"}, {"writer": "south"}]
)
def test_only_a_following_site_copies(node: Node, change: dict[str, Any]) -> None:
    node.status(**change)
    assert (node.run("pull"), node.run("copy")) == (0, 3)
    assert (node.calls(), node.complete) == ([], False)


def test_a_replica_copies_only_on_request(node: Node) -> None:
    node.status(database_role="replica")
    assert (node.run("pull"), node.calls()) == (0, [])
    assert (node.run("copy"), node.calls()) == (0, ["copy"])


def test_the_start_of_a_complete_pass_is_recorded(node: Node) -> None:
    assert node.run("copy", script="date +%s.%N > during") == 0
    started = json.loads((node.path / "last.json").read_text())["started"]
    assert 0 < started < float((node.path / "during").read_text())


def test_live_members_are_tried_in_turn(node: Node) -> None:
    node.dead = {"http://a"}
    peer = Store(("http://a", "http://b", "http://c", "http://d"), "files", "r")
    assert node.run("copy", script="[ $RCLONE_CONFIG_PEER_ENDPOINT != http://b ]", peer=peer) == 0
    assert node.calls(0) == ["http://b", "http://c"]


def test_a_failed_pass_is_not_recorded(node: Node) -> None:
    assert (node.run("pull", script="exit 1"), node.complete) == (3, False)


def test_a_silent_peer_ends_the_pass(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(endpoints, "SILENT_SECONDS", 0.1)
    assert (node.run("copy", script="touch outage; exec sleep 5"), node.complete) == (3, False)


def test_a_promotion_ends_the_pass_and_leaves_no_partial_file(node: Node) -> None:
    share = node.path / "share"
    share.mkdir()
    (share / "read").touch()
    script = "exec 3>share/partial 4<share/read; echo {} > status.json; exec sleep 5"
    assert node.run("copy", script=script, directory=str(share)) == 3
    assert [file.name for file in share.iterdir()] == ["read"]
    assert (node.calls(), node.complete) == (["copy"], False)


def test_the_same_bucket_is_not_copied(node: Node) -> None:
    assert node.run("pull", peer=Store(("http://own1/",), "files", "r")) == 0
    assert (node.calls(), node.complete) == ([], True)


@pytest.mark.parametrize(("status", "complete"), [(200, True), (503, False)])
def test_the_same_or_a_missing_share_is_not_copied(node: Node, status: int, complete: bool) -> None:
    node.probe_status = status
    node.run("copy", directory=str(node.path))
    assert (node.calls(), node.complete) == ([], complete)


def test_deleted_files_move_once_a_day_and_expire(node: Node) -> None:
    assert [node.run("pull", script=source(9, 1)) for _ in range(2)] == [0, 0]
    assert node.calls() == ["copy", "size", "sync", "sync", "lsf", "delete", "copy"]
    assert "delete --rmdirs --include=/2001-01-01/** " in (node.path / "calls").read_text()


@pytest.mark.parametrize(("has", "lacks"), [(0, 0), (0, 100), (1, 100), (1, 2), (70, 30)])
def test_an_emptied_source_removes_nothing(node: Node, has: int, lacks: int) -> None:
    assert node.run("pull", script=source(has, lacks)) == 0
    assert not (node.path / "moved").exists()
    assert "delete" not in node.calls()
    assert f'held{{tenant=""}} {lacks}\n' in (node.path / "metrics").read_text()


def test_held_files_move_on_confirmation_and_not_because_of_new_uploads(node: Node) -> None:
    for has in (1, 5000):
        node.run("pull", script=source(has, 100))
        (node.path / "daily").unlink()
    assert not (node.path / "moved").exists()
    assert node.run("confirm-deleted", script=source(1, 100), tenants=TENANTS) == 0
    assert (node.path / "calls").read_text().count("--backup-dir") == 1
    assert 'held{tenant=""} 0\n' in (node.path / "metrics").read_text()
    assert node.run("confirm-deleted", "--tenant=nobody") == 2


def test_only_old_dates_expire() -> None:
    names = ["2030-01-02", "2030-01-03", "", "1"]
    assert decide.expired(names, date(2030, 1, 10), 7) == ["2030-01-02"]


def test_keep_saves_differing_files_on_a_stopped_site(
    node: Node, capsys: pytest.CaptureFixture[str]
) -> None:
    node.status(mode="stopped")
    script = """for word; do case $word in
      --log-file=*) printf '%s\\n' '{"skipped": "copy", "object": "u/x"}' '{"object": "other"}' > ${word#*=};;
      --files-from-raw=*) cp ${word#*=} kept/names;;
    esac; done"""
    assert node.run("keep", str(node.path / "kept"), script=script) == 0
    assert (node.path / "kept/names").read_text() == "u/x\n"
    assert json.loads(capsys.readouterr().out) == {"files": 1, "bytes": 4}
    assert node.calls(2)[0] == "--dry-run"


def test_a_peer_with_other_storage_is_refused(
    node: Node, capsys: pytest.CaptureFixture[str]
) -> None:
    assert node.run("check-config", peer=Store((), "files", "r")) == 2
    assert "site_files_peer.endpoints = []" in capsys.readouterr().err


TENANTS = (Tenant("acme", "a-here", "a-there"), Tenant("beta", "b-here", "b-there"))
BUCKETS = """echo $RCLONE_CONFIG_OWN_ACCESS_KEY_ID $RCLONE_CONFIG_PEER_ACCESS_KEY_ID $(printf '%s\\n' "$@" | tail -2) >> buckets"""


@pytest.mark.parametrize("failing", ["none", "id", "acme-id"])
def test_every_bucket_is_copied_with_its_keys_and_counts_for_the_lag(
    node: Node, failing: str
) -> None:
    script = f"{BUCKETS}; [ $RCLONE_CONFIG_OWN_ACCESS_KEY_ID != {failing} ]"
    code = node.run("copy", script=script, tenants=TENANTS)
    assert (code, node.complete) == ((0, True) if failing == "none" else (3, False))
    assert set((node.path / "buckets").read_text().splitlines()) == {
        "id id peer:files own:files",
        "acme-id acme-id peer:a-there own:a-here",
        "beta-id beta-id peer:b-there own:b-here",
    }


def test_keep_saves_each_tenants_files_apart(node: Node) -> None:
    kept = node.path / "kept"
    assert node.run("keep", str(kept), script=BUCKETS, tenants=TENANTS) == 0
    assert f"own:a-here {kept}/tenants/acme\n" in (node.path / "buckets").read_text()


def test_follow_repeats_the_pass_until_the_site_is_promoted(
    node: Node, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cli, "PASS_SECONDS", 0)
    monkeypatch.setattr(cli, "POLL_SECONDS", 0)
    monkeypatch.setattr("langflow_ha.node.site_files.new_files.Copier.start", lambda _: None)
    (node.path / "daily").touch()
    script = "[ $(wc -l < calls) -lt 3 ] || echo {} > status.json"
    assert (node.run("follow", script=script), node.calls()) == (0, ["copy"] * 3)

    node.status()
    assert node.run("follow", script="touch -d yesterday keys") == 0
    assert len(node.calls()) == 4, "new keys end it too"
