"""The wait for LangFlow to become ready, and when it gives up."""

from __future__ import annotations

import importlib.util
import subprocess
import sys
from types import ModuleType

import pytest
from langflow_ha import ROOT

SCRIPT = ROOT / "scripts/langflow_ha/node/langflow/wait_ready.py"


@pytest.fixture(scope="module")
def script() -> ModuleType:
    spec = importlib.util.spec_from_file_location("langflow_wait_ready", SCRIPT)
    assert spec and spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


class Clock:
    """A clock that advances only during sleeps."""

    def __init__(self) -> None:
        self.now = 0.0

    def __call__(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


def test_wait_returns_when_langflow_is_ready(script: ModuleType) -> None:
    clock = Clock()
    answers = iter([(False, "refused"), (False, "HTTP 500"), (True, "HTTP 200")])
    found = script.wait(lambda: next(answers), 300, clock=clock, sleep=clock.sleep)
    assert found == (True, "HTTP 200") and clock.now == 1.0


def test_wait_times_out_and_reports_the_last_error(script: ModuleType) -> None:
    clock = Clock()
    found = script.wait(lambda: (False, "refused"), 300, clock=clock, sleep=clock.sleep)
    assert found == (False, "refused") and clock.now == 300


def test_wait_stops_early_if_langflow_has_exited(script: ModuleType) -> None:
    """systemd waits for this script before it restarts LangFlow or reports the failure."""
    clock = Clock()
    found = script.wait(
        lambda: (False, "refused"), 300, alive=lambda: clock.now < 2, clock=clock, sleep=clock.sleep
    )
    assert found == (False, "LangFlow has ended; refused") and clock.now == 2.0


@pytest.mark.parametrize(("ends", "words"), [(True, "LangFlow has ended"), (False, "not ready after 1 s")])  # fmt: skip
def test_script_watches_the_process_in_mainpid(ends: bool, words: str) -> None:
    service = subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE)
    if ends:
        service.communicate(b"\n")
    environment = {"LANGFLOW_HOST": "127.0.0.1", "LANGFLOW_PORT": "1", "MAINPID": str(service.pid)}
    done = subprocess.run(
        [sys.executable, ROOT / "scripts", "langflow-wait-ready", "--wait=1"], env=environment, capture_output=True, text=True, check=False
    )  # fmt: skip
    service.kill()
    service.wait()
    assert done.returncode == 1 and words in done.stderr
