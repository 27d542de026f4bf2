"""Commit the drills' echo flow to a repository of flows, which is created if it does not exist.

commit_flow.py REPOSITORY [STATEMENT…]: the flow's input component executes the statements.
"""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from langflow_ha.drills.api.flows import echo_that

IDENTITY = "6c0f7a52-5d0e-4d6b-9a53-3c9f4e1b7d20"


def commit(repository: Path, *statements: str) -> None:
    """Write the flow where `flows.yml` looks for it, and commit it."""
    file = repository / "flows/daytwo/echo.json"
    file.parent.mkdir(parents=True, exist_ok=True)
    document = {**echo_that(*statements), "id": IDENTITY, "name": "Day two"}
    file.write_text(json.dumps(document, indent=1), "utf-8")
    somebody = ["-c", "user.name=daytwo", "-c", "user.email=daytwo@example.invalid"]
    for command in (["init"], ["add", "."], ["commit", f"--message=It does: {statements}"]):
        subprocess.run(["git", "-C", str(repository), *somebody, *command], check=True)


if __name__ == "__main__":
    commit(Path(sys.argv[1]), *sys.argv[2:])
