"""Which files each linter gets."""

import os
import shutil
import subprocess

import pytest
from langflow_ha import ROOT

FILES = {
    ".config/unchecked-files": "roles/a/files/old.py\nroles/a/files/old\n",
    "roles/a/files/old.py": "",
    "roles/a/files/old": "#!/bin/sh\n",
    "roles/a/files/new.py": "",
    "roles/a/files/new.lua": "",
    "roles/a/files/repair": "#!/usr/bin/python3 -I\n#!/bin/sh\n",
    "roles/a/files/start": "#!/usr/bin/env bash\n",
    "roles/a/templates/start.j2": "#!/bin/sh\n",
}


@pytest.mark.parametrize(
    ("language", "tool", "names"),
    [
        ("python", "mypy", "new.py repair"),
        ("shell", "shellcheck", "start"),
        ("lua", "lua5.1", "new.lua"),
    ],
)
def test_new_files_are_checked_and_a_finding_fails(tmp_path, language, tool, names):
    for name, text in (FILES | {f"scripts/{tool}": '#!/bin/sh\necho "$@"; exit 1'}).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    script = shutil.copy(ROOT / "scripts/lint-files", tmp_path / "scripts")
    path = f"{tmp_path}/scripts:{os.environ['PATH']}"
    done = subprocess.run([script, language], env={"PATH": path}, capture_output=True, text=True)
    checked = [word.rpartition("/")[2] for word in done.stdout.split() if word.startswith("roles/")]
    assert done.returncode != 0 and checked == names.split()
