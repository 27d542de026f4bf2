"""Run `lfx`, LangFlow's flow validator, in the same version as the LangFlow that will run the flows."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Sequence
from pathlib import Path

from langflow_ha.node.flows.model import Flow, FlowsError

LONGEST_RUN = 600


def _run(command: Sequence[str], directory: Path) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(
            # lfx imports every component, which takes many seconds of CPU time from the running LangFlow.
            ["nice", "--adjustment=19", *command],
            cwd=directory,
            capture_output=True,
            text=True,
            check=False,
            timeout=LONGEST_RUN,
            # A writable home, and nothing from the caller's environment.
            env={
                "HOME": str(directory),
                "PATH": "/usr/bin:/bin",
                "NO_COLOR": "1",
                "COLUMNS": "200",
            },
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise FlowsError(f"{command[0]}: {error}") from error


def validate(lfx: str, directory: Path, flows: Sequence[Flow]) -> list[str]:
    """Return the errors from `lfx validate`: structure, ports and required inputs, but not unknown components.

    Credentials are skipped: `lfx` would look for them in its own environment, but they are in LangFlow's variables.
    """
    paths = [flow.path for flow in flows]
    done = _run([lfx, "validate", "--format=json", "--skip-credentials", *paths], directory)
    # Skip what components print during import.
    start = done.stdout.find("[\n")
    try:
        results = json.loads(done.stdout[max(start, 0) :])
    except ValueError as error:
        raise FlowsError(
            f"lfx validate failed: {(done.stderr or done.stdout).strip()[-400:]}"
        ) from error
    return [
        f"{result['path']}: {_place(issue)}{issue['message']}"
        for result in results
        for issue in result["issues"]
        if issue["severity"] == "error"
    ]


def _place(issue: dict[str, object]) -> str:
    node = issue.get("node_id") or issue.get("node_name")
    return f"node {node}: " if node else ""


def outdated(lfx: str, directory: Path, flow: Flow) -> list[str]:
    """Return the notes of `lfx upgrade` on components that this version has replaced or removed."""
    done = _run([lfx, "upgrade", flow.path], directory)
    found = [line.strip() for line in done.stdout.splitlines() if line.lstrip().startswith("[")]
    if done.returncode and not found:
        raise FlowsError(
            f"lfx upgrade {flow.path} failed: {(done.stderr or done.stdout).strip()[-400:]}"
        )
    return found
