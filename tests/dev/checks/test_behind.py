"""`scripts/behind` lowers CPU priority: two loops compete for one CPU."""

from __future__ import annotations

import os
import subprocess
import sys
import time
from pathlib import Path

import pytest
from langflow_ha import ROOT

SHARES = Path("/sys/fs/cgroup/cpu/cpu.shares")
LOOP = """
import os, sys, time
os.setsid()
os.sched_setaffinity(0, {int(sys.argv[1])})
began = time.process_time()
while time.time() < float(sys.argv[2]):
    pass
print(time.process_time() - began)
"""
"""The loop starts a new session, as an Ansible worker does."""


@pytest.mark.skipif(not os.access(SHARES, os.W_OK), reason="not root with control groups v1")
def test_low_cpu_priority_applies_to_a_child_that_starts_a_new_session() -> None:
    loop = [sys.executable, "-c", LOOP, str(min(os.sched_getaffinity(0))), str(time.time() + 3)]
    with subprocess.Popen([ROOT / "scripts/behind", *loop], stdout=subprocess.PIPE) as behind:
        normal_priority = subprocess.run(loop, capture_output=True, check=True).stdout
        assert float(behind.communicate()[0]) < float(normal_priority) / 2
