"""The runtime that all node programs share: files, journal, the main loop under systemd, and the command line."""

from __future__ import annotations

import json
import os
import signal
import socket
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from langflow_ha.node.lib import command
from langflow_ha.node.lib.files import ask_systemd, write_atomically
from langflow_ha.node.lib.journal import INFO, Event, Journal
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.notify import Notifier
from langflow_ha.node.lib.strict import ConfigError


def test_an_atomic_write_sets_content_and_mode_and_leaves_no_temp_file(tmp_path: Path) -> None:
    for mode in (0o600, 0o644):
        write_atomically(tmp_path / "file", f"{mode}\n", mode)
        assert (tmp_path / "file").read_text() == f"{mode}\n"
        assert (tmp_path / "file").stat().st_mode & 0o777 == mode
    assert [file.name for file in tmp_path.iterdir()] == ["file"]


def test_a_failed_write_keeps_the_old_content_and_leaves_no_temp_file(tmp_path: Path) -> None:
    write_atomically(tmp_path / "file", "old\n")
    with pytest.raises(UnicodeEncodeError):
        write_atomically(tmp_path / "file", "\ud800")
    assert [(file.name, file.read_text()) for file in tmp_path.iterdir()] == [("file", "old\n")]


def test_a_systemd_request_is_an_empty_file_and_can_be_repeated(tmp_path: Path) -> None:
    for _ in range(2):
        ask_systemd(tmp_path / "restart")
    assert (tmp_path / "restart").read_bytes() == b""


def test_the_journal_rotates_at_its_size_limit(tmp_path: Path) -> None:
    journal = Journal(tmp_path / "events.jsonl", 500, "n1")
    for i in range(50):
        journal.record(Event(INFO, "test", str(i)))
    journal.flush(5.0)
    files = sorted(tmp_path.iterdir())
    assert [f.name for f in files] == ["events.jsonl", "events.jsonl.1"]
    assert all(f.stat().st_size <= 500 for f in files)
    last = json.loads(files[0].read_text().splitlines()[-1])
    assert (last["detail"], last["node"]) == ("49", "n1")


@pytest.fixture
def systemd(tmp_path: Path) -> Iterator[socket.socket]:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as one:
        one.bind(str(tmp_path / "notify"))
        one.settimeout(5.0)
        yield one


def test_the_notifier_sends_to_systemds_socket_and_tolerates_having_none(
    tmp_path: Path, systemd: socket.socket
) -> None:
    Notifier(str(tmp_path / "notify")).send("READY=1", "STATUS=fit")
    assert systemd.recv(100) == b"READY=1\nSTATUS=fit"
    Notifier("").send("READY=1")


@pytest.fixture
def handlers() -> Iterator[None]:
    """Restore the signal handlers that the loop replaces."""
    before = {number: signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT)}
    yield
    for number, handler in before.items():
        signal.signal(number, handler)


@pytest.mark.parametrize("ending", [signal.SIGTERM, signal.SIGINT])
def test_the_loop_notifies_systemd_and_stops_on_a_signal(
    tmp_path: Path,
    systemd: socket.socket,
    handlers: None,
    monkeypatch: pytest.MonkeyPatch,
    ending: signal.Signals,
) -> None:
    monkeypatch.setenv("NOTIFY_SOCKET", str(tmp_path / "notify"))
    statuses = iter(["one", "one", "two", "two"])

    def step() -> str:
        status = next(statuses)
        if status == "two":
            os.kill(os.getpid(), ending)
        return status

    Loop().run(step, watchdog_interval=3600.0)
    received = [systemd.recv(100).decode() for _ in range(4)]
    updates = ["WATCHDOG=1\nSTATUS=one", "WATCHDOG=1\nSTATUS=two"]
    assert received == ["READY=1", *updates, "STOPPING=1"], (
        "an unchanged status must wait for the next watchdog notification"
    )


def test_a_signal_before_the_first_step_ends_the_loop_too(handlers: None) -> None:
    loop = Loop()
    os.kill(os.getpid(), signal.SIGTERM)
    loop.run(lambda: pytest.fail("a step after the signal"), watchdog_interval=1.0)


def _load(path: Path) -> str:
    text = path.read_text()
    if text == "bad":
        raise ConfigError("key", text, "write good")
    return text


@pytest.mark.parametrize(
    ("text", "more", "code", "done"),
    [
        ("good", [], 0, ["prepared good", "ran"]),
        ("good", ["--check-config"], 0, []),
        ("bad", [], 2, []),
        ("no secrets", [], 2, []),
        ("no secrets", ["--check-config"], 0, []),
    ],
)
def test_the_daemon_command_runs_only_with_valid_config_and_no_check_flag(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    text: str,
    more: list[str],
    code: int,
    done: list[str],
) -> None:
    calls: list[str] = []

    def prepare(settings: str) -> Callable[[], None]:
        if settings == "no secrets":
            raise FileNotFoundError("the secrets")
        calls.append(f"prepared {settings}")
        return lambda: calls.append("ran")

    (tmp_path / "file").write_text(text)
    argv = ["--config", str(tmp_path / "file"), *more]
    assert command.main("program", Path("/nonexistent"), _load, prepare, argv) == code
    assert calls == done
    assert capsys.readouterr().out.startswith("program: " if code else "")


def test_a_runtime_error_is_not_reported_as_a_configuration_error(tmp_path: Path) -> None:
    def run() -> None:
        raise OSError("the port is taken")

    (tmp_path / "file").write_text("good")
    argv = ["--config", str(tmp_path / "file")]
    with pytest.raises(OSError, match="the port is taken"):
        command.main("program", Path("/nonexistent"), _load, lambda _: run, argv)
