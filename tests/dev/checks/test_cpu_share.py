"""`scripts/cpu-share` and `scripts/behind` also cover a child that starts a session, as an Ansible worker does."""

import os
import re
import subprocess
from pathlib import Path

import pytest
from langflow_ha import ROOT

GROUPS = Path("/sys/fs/cgroup/cpu")


@pytest.mark.skipif(not os.access(GROUPS / "cpu.shares", os.W_OK), reason="not root with cgroup v1")
@pytest.mark.parametrize(
    ("script", "arguments", "weights"),
    # The kernel reports 3 for an idle group.
    [("cpu-share", ["idle"], {2, 3}), ("behind", [], {128})],
)
def test_a_new_session_stays_in_a_cgroup_of_the_given_weight(script, arguments, weights):
    command = [ROOT / "scripts" / script, *arguments, "setsid", "-w", "cat", "/proc/self/cgroup"]
    (group,) = re.findall(r"\bcpu\b.*:/(.*)", subprocess.check_output(command, text=True))
    assert int((GROUPS / group / "cpu.shares").read_text()) in weights
