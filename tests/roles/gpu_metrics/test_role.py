"""The role installs nothing where no GPU answers, and check mode reports what it would install."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from tests.support.gpu_metrics import stand_in
from tests.support.playbooks import run_playbook, said


def planned(tmp_path: Path, program: Path, enabled: bool = True) -> str:
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "roles": ["gpu_metrics"],
        "vars": {"gpu_metrics_enabled": enabled, "gpu_metrics_command": str(program)},
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(
        "--check", "--diff", f"-e__node_code_staged={tmp_path}/lib/a.pyz", tmp_path / "play.yml"
    )
    assert done.returncode == 0, said(done)
    return said(done)


@pytest.mark.playbooks
def test_nothing_is_installed_without_nvidia_smi(tmp_path: Path) -> None:
    assert "changed=0" in planned(tmp_path, tmp_path / "none")


@pytest.mark.playbooks
def test_nothing_is_installed_without_a_gpu(tmp_path: Path) -> None:
    program = stand_in(tmp_path, "echo NVIDIA-SMI has failed", "exit 9")
    assert "changed=0" in planned(tmp_path, program)


@pytest.mark.playbooks
def test_disabled_role_does_not_query_the_gpu(tmp_path: Path) -> None:
    program = stand_in(tmp_path, f"touch {tmp_path}/asked")
    assert "changed=0" in planned(tmp_path, program, enabled=False)
    assert not (tmp_path / "asked").exists()


@pytest.mark.playbooks
def test_check_mode_shows_the_unit_if_a_gpu_is_present(tmp_path: Path) -> None:
    program = stand_in(tmp_path, "echo 'GPU 0: Tesla T4 (UUID: GPU-aaaa)'")
    answer = planned(tmp_path, program)
    assert f"--command {program}" in answer
    # Two of them install langflow-ha-node.
    assert "changed=4" in answer
