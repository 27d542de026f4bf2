"""The repair of damaged files before Patroni, the Valkey server and Sentinel start."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.postgresql import load

patroni = load("postgresql/repair_files")
valkey = load("valkey/repair")

ZEROS = b"\0" * 512
HERE, OTHER = "198.18.10.11", "198.18.10.12"
SERVER, SENTINEL = Path("server.conf"), Path("sentinel.conf")
STATE = (
    f"sentinel monitor langflow {HERE} 6379 2\nsentinel myid a\nsentinel current-epoch 3\n".encode()
)


@pytest.mark.parametrize(
    ("name", "content", "kept"),
    [
        ("postmaster.pid", b"", None),
        ("postmaster.pid", ZEROS, None),
        ("postmaster.pid", b"812\n/var/li", b"812\n/var/li"),
        ("postmaster.opts", b'postgres "--port=5', None),
        ("postmaster.opts", b'postgres "--port=5432"\n', b'postgres "--port=5432"\n'),
        ("postgresql.auto.conf", b"a = 1\n" + ZEROS, b"a = 1\n"),
        ("postgresql.auto.conf", b"a = 1\nb = 10" + ZEROS, b"a = 1\n"),
        ("postgresql.base.conf", b"a = 1\nb = 'x", b"a = 1\n"),
        ("postgresql.base.conf", b"a = 1\nwork_m", b"a = 1\n"),
        ("postgresql.base.conf", b"b = 'it''s' # edited", b"b = 'it''s' # edited"),
    ],
)
def test_torn_postgresql_files_are_repaired_and_the_original_is_kept(
    tmp_path: Path, name: str, content: bytes, kept: bytes | None
) -> None:
    (tmp_path / name).write_bytes(content)
    patroni.repair(tmp_path)
    expected = {name: kept} if kept is not None else {}
    if kept != content:
        expected[f"{name}.damaged"] = content
    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == expected


@pytest.fixture
def state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The state directory of a master whose Sentinel has started once."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(valkey, "FAILOVER_S", 0)
    SERVER.write_bytes(b"port 6379\n")
    SENTINEL.write_bytes(STATE)
    valkey.repair_sentinel(SENTINEL)


@pytest.mark.usefixtures("state")
def test_torn_sentinel_file_is_restored_and_three_damaged_copies_are_kept() -> None:
    torn = [b"", ZEROS, STATE[:20], STATE + ZEROS, STATE[: STATE.index(b"sentinel current")]]
    for content in torn:
        SENTINEL.write_bytes(content)
        valkey.repair_sentinel(SENTINEL)
        assert SENTINEL.read_bytes() == STATE
    assert [path.read_bytes() for path in sorted(valkey.DAMAGED.iterdir())] == torn[-3:]


@pytest.mark.usefixtures("state")
def test_a_whole_sentinel_file_is_never_replaced_by_the_saved_one() -> None:
    SENTINEL.write_bytes(STATE + b"requirepass rotated\n")
    valkey.repair_sentinel(SENTINEL)
    assert valkey.last_good(SENTINEL).read_bytes() == STATE + b"requirepass rotated\n"
    assert not valkey.DAMAGED.exists()


@pytest.mark.usefixtures("state")
@pytest.mark.parametrize("torn", ["data", "configuration"])
@pytest.mark.parametrize(
    ("reported", "follows"), [([OTHER], True), ([HERE], False), ([HERE, OTHER], False), ([], False)]
)
def test_a_damaged_master_follows_the_successor_that_the_sentinels_agree_on(
    monkeypatch: pytest.MonkeyPatch, torn: str, reported: list[str], follows: bool
) -> None:
    monkeypatch.setattr(valkey, "reported_masters", lambda *_: {(a, "6379") for a in reported})
    if torn == "data":
        valkey.DATA.mkdir()
        valkey.MANIFEST.write_bytes(ZEROS)
    else:
        SERVER.write_bytes(b"replicao")
    valkey.repair_server("valkey", SERVER, SENTINEL, HERE)
    assert valkey.is_whole(SERVER.read_bytes())
    assert valkey.settings(SERVER.read_bytes(), "replicaof") == [[OTHER, "6379"]] * follows
    assert len(list(valkey.DAMAGED.iterdir())) == 1
    assert not valkey.DATA.exists()


@pytest.mark.usefixtures("state")
def test_without_any_record_neither_daemon_starts() -> None:
    for path in (SERVER, SENTINEL, valkey.last_good(SENTINEL)):
        path.write_bytes(b"")
    with pytest.raises(SystemExit, match="no master is known"):
        valkey.repair_server("valkey", SERVER, SENTINEL, HERE)
    with pytest.raises(SystemExit, match="no saved copy"):
        valkey.repair_sentinel(SENTINEL)
