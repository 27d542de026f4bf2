"""Nothing builds a path for its own output from the kit's directory, which may be in site-packages."""

from __future__ import annotations

import re

from langflow_ha import ROOT


def test_output_goes_to_the_data_directory() -> None:
    wrong = re.compile(r"(ROOT|__project|playbook_dir)\W+\.(artefacts|cache|drills|lab)\b")
    files = [*ROOT.glob("scripts/**/*.py"), *ROOT.glob("playbooks/**/*.yml")]
    assert [str(file) for file in files if wrong.search(file.read_text())] == []
