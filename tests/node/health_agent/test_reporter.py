"""The reporter as a process with an inherited socket, as under systemd's socket activation."""

from __future__ import annotations

import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

PROGRAM = """
import pathlib, socket, time
from langflow_ha.node.health_agent.reporter import Reporter
Reporter(socket.socket(fileno=0), lambda: eval(pathlib.Path("report").read_text()), 2).serve_forever()
"""
Ask = Callable[[str], bytes]


@pytest.fixture
def ask(tmp_path: Path) -> Iterator[Ask]:
    """Returns the reporter's response when its report is the result of a Python expression."""

    def answer(expression: str) -> bytes:
        (tmp_path / "report").write_text(expression)
        with socket.socket(socket.AF_UNIX) as link:
            link.settimeout(30)
            link.connect(listening.getsockname())
            with link.makefile("rb") as stream:
                return stream.read()

    with socket.socket(socket.AF_UNIX) as listening:
        listening.bind("")
        listening.listen()
        command = [sys.executable, "-c", PROGRAM]
        with subprocess.Popen(command, stdin=listening.fileno(), cwd=tmp_path) as reporter:
            yield answer
            reporter.kill()


def test_every_request_gets_a_fresh_report(ask: Ask) -> None:
    assert [ask(f"[{number}]") for number in range(9)] == [b"[%d]" % number for number in range(9)]


@pytest.mark.parametrize("fault", ["time.sleep(20)", "1 / 0"])
def test_a_hung_or_failed_report_is_empty_and_the_next_one_succeeds(ask: Ask, fault: str) -> None:
    assert ask(fault) == b""
    assert ask("{}") == b"{}"
