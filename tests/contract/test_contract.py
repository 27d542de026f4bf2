"""Everything that a release offered is still there. Add an alias for a better name; do not edit a release's record."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from langflow_ha import ROOT

HERE = Path(__file__).parent


def test_the_interface_of_each_release_is_kept() -> None:
    command = [sys.executable, HERE / "interface.py", ROOT]
    current = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)
    records = sorted(HERE.glob("release-*.json"))
    assert records
    lost = [
        f"{record.stem}, {section}: {fact}"
        for record in records
        for section, facts in json.loads(record.read_text()).items()
        for fact in sorted(set(facts) - set(current[section]))
    ]
    assert not lost, "\n".join(lost)
