"""The daemon writes what the node exporter reads, and a hanging nvidia-smi neither stops nor floods it."""

from __future__ import annotations

import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
from langflow_ha.node.gpu_metrics.cards import parse
from langflow_ha.node.gpu_metrics.daemon import Recorder
from langflow_ha.node.gpu_metrics.smi import Smi, UnansweredError

from tests.support.gpu_metrics import CONSUMER, T4, said, stand_in
from tests.support.node import packed
from tests.support.promtool import PROMTOOL


def fake_smi(directory: Path, text: str, code: int = 0) -> Path:
    (directory / "said").write_text(text)
    return stand_in(directory, f"cat {directory}/said", f"exit {code}")


def test_a_lost_gpu_is_still_reported_after_a_restart(tmp_path: Path) -> None:
    textfile, memory = tmp_path / "gpu.prom", tmp_path / "cards.json"
    assert Recorder(lambda: parse(said(T4, CONSUMER)), textfile, memory).record() == (
        "2 of 2 cards answer"
    )
    assert Recorder(lambda: parse(said(T4)), textfile, memory).record() == "1 of 2 cards answer"
    assert 'langflow_ha_gpu_up{gpu="1",uuid="GPU-bbbb"' in textfile.read_text()
    assert (textfile.stat().st_mode & 0o777) == 0o644


def test_a_nonzero_exit_code_does_not_hide_healthy_gpus(tmp_path: Path) -> None:
    assert len(Smi(str(fake_smi(tmp_path, said(T4), 15)), 5).ask()) == 1


def test_a_missing_nvidia_smi_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(UnansweredError, match="No such file"):
        Smi(str(tmp_path / "none"), 5).ask()


def test_an_unkillable_nvidia_smi_is_not_started_again_until_it_exits(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Withholding the signal simulates a process that is stuck in the kernel."""
    smi = Smi(str(stand_in(tmp_path, f"echo x >>{tmp_path}/count", "exec sleep 20")), 0.3)
    kill = subprocess.Popen.kill
    monkeypatch.setattr(subprocess.Popen, "kill", lambda process: None)
    with pytest.raises(UnansweredError, match="did not answer within"):
        smi.ask()
    with pytest.raises(UnansweredError, match="cannot be ended"):
        smi.ask()
    assert (tmp_path / "count").read_text() == "x\n"
    kill(smi._stuck)  # type: ignore[arg-type]
    smi._stuck.wait()  # type: ignore[union-attr]
    with pytest.raises(UnansweredError, match="did not answer within"):
        smi.ask()
    kill(smi._stuck)  # type: ignore[arg-type]


def test_the_daemon_writes_valid_metrics_and_exits_on_sigterm(tmp_path: Path) -> None:
    textfile = tmp_path / "langflow_ha_gpu.prom"
    program = fake_smi(tmp_path, said(T4, CONSUMER))
    options = {"command": program, "textfile": textfile, "memory": tmp_path / "cards.json"}
    daemon = subprocess.Popen(
        [sys.executable, "-IS", packed(tmp_path), "gpu", "--interval=0.1"]
        + [f"--{name}={value}" for name, value in options.items()],
    )
    try:
        end = time.monotonic() + 20
        while not textfile.exists() and time.monotonic() < end:
            time.sleep(0.05)
        checked = subprocess.run(
            [PROMTOOL, "check", "metrics"],
            input=textfile.read_bytes(),
            capture_output=True,
            check=False,
        )
        assert (checked.returncode, checked.stdout + checked.stderr) == (0, b"")
        daemon.send_signal(signal.SIGTERM)
        assert daemon.wait(10) == 0
    finally:
        daemon.kill()


@pytest.mark.parametrize(("length", "zeros"), [(0, 0), (20, 0), (0, 512), (20, 512), (None, 512)])
def test_torn_known_cards_are_kept_aside_and_learned_again(
    tmp_path: Path, length: int | None, zeros: int
) -> None:
    textfile, memory = tmp_path / "gpu.prom", tmp_path / "cards.json"
    Recorder(lambda: parse(said(T4, CONSUMER)), textfile, memory).record()
    memory.write_bytes(torn := memory.read_bytes()[:length] + bytes(zeros))
    status = Recorder(lambda: parse(said(T4)), textfile, memory).record()
    aside = [file.read_bytes() for file in tmp_path.glob("*.damaged")]
    assert (status, aside) == (
        ("1 of 2 cards answer", []) if length is None else ("1 of 1 cards answer", [torn])
    )
