"""The handling of Patroni after a step of the system clock."""

from __future__ import annotations

import time
from pathlib import Path

import pytest

from tests.support.postgresql import load

RESTART = ("restart", "patroni.service")


script = load("postgresql/clock_step")


@pytest.mark.parametrize(
    ("stepped", "running", "restarts"),
    [
        pytest.param(-60.0, True, 1, id="back"),
        pytest.param(-4.0, True, 0, id="back, and Patroni wakes in time"),
        pytest.param(60.0, True, 0, id="ahead"),
        pytest.param(-60.0, False, 0, id="Patroni does not run"),
        pytest.param(None, True, 0, id="first look"),
    ],
)
def test_patroni_is_restarted_only_after_a_long_step_back(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    stepped: float | None,
    running: bool,
    restarts: int,
) -> None:
    state, calls = tmp_path / "booted", []
    booted = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)
    if stepped is not None:
        state.write_text(f"{booted - stepped}\n")

    def systemctl(*words: str) -> int:
        calls.append(words)
        return 0 if words[0] == "restart" or running else 3

    monkeypatch.setattr(script, "systemctl", systemctl)
    monkeypatch.setattr("sys.argv", ["step", "--state", str(state), "--harmless", "5"])
    assert script.main() == 0
    assert calls.count(RESTART) == restarts
    assert float(state.read_text()) == pytest.approx(booted, abs=0.5)
