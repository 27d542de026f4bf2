"""The kit's output names only the plays that do something."""

import json
import subprocess
import sys
from pathlib import Path

from langflow_ha import ROOT


def test_a_play_whose_tasks_are_skipped_is_not_named(tmp_path):
    def play(name, **task):
        tasks = [{"set_fact": {"a": 1}} | task]
        return {"name": name, "hosts": "all", "gather_facts": False, "tasks": tasks}

    book = tmp_path / "play.yml"
    book.write_text(json.dumps([play("Stop", when=False), play("Plan", when=True), play("End")]))
    argv = [Path(sys.executable).with_name("ansible-playbook"), "-ia,", "-clocal", book]
    printed = subprocess.check_output(argv, text=True, stdin=subprocess.DEVNULL, cwd=ROOT)
    named = [line for line in printed.splitlines() if line.startswith("PLAY [")]
    assert named == ["PLAY [Plan]", "PLAY [End]"]
