"""Turn the final reports of LangFlow's `--json` commands into sentences."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from typing import Any

SOURCE = "source: "
"""The prefix that migration-preflight gives to its integrity checks of the old instance."""
WITHOUT_BYTES = {"no_source_bytes", "attachment_unmatched"}
"""The relocate-files codes that correspond to the `files` check."""


def _events(stdout: str) -> list[dict[str, Any]]:
    """Return the events, skipping log lines."""
    found = []
    for line in stdout.splitlines():
        if line.startswith('{"event": '):
            found.append(json.loads(line))
    return found


def _checks(events: Sequence[dict[str, Any]], status: str, accepted: Sequence[str]) -> list[str]:
    return [
        ": ".join([check["name"], "; ".join([check["summary"], *check["problems"]])])
        for event in events
        if event["event"] == "report"
        for check in event.get("checks", [])
        if check["status"] == status and check["name"].removeprefix(SOURCE) not in accepted
    ]


def adopt_findings(stdout: str, accepted: Sequence[str] = ()) -> list[str]:
    """Return the findings that block the adoption, or [] if there are none.

    `accepted` names the checks whose failures the operator accepts. A missing report is itself a finding.
    """
    events = _events(stdout)
    reports = [event for event in events if event["event"] == "report"]
    errors = [event["message"] for event in events if event["event"] == "error"]
    if not reports:
        return errors or ["the command ended without a report; its log says why"]
    report = reports[-1]
    found = _checks(events, "fail", accepted)
    found += [problem["message"] for problem in report.get("problems", [])]
    found += [
        f"{item['owner']}/{item['file_name']}: {item['reason']}"
        for item in report.get("attention", [])
        if not (item["code"] in WITHOUT_BYTES and "files" in accepted)
    ]
    return found


def adopt_warnings(stdout: str) -> list[str]:
    """Return the warnings, which do not block the adoption."""
    return _checks(_events(stdout), "warn", ())


def adopt_conflicts(stdout: str) -> list[str]:
    """Return the keys whose content differs between the bucket and the old instance."""
    return [
        item["key"]
        for event in _events(stdout)
        if event["event"] == "report"
        for item in event.get("attention", [])
        if item["code"] == "file_conflict"
    ]


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[..., list[str]]]:
        return {
            "adopt_conflicts": adopt_conflicts,
            "adopt_findings": adopt_findings,
            "adopt_warnings": adopt_warnings,
        }
