"""Renders a role's scheduled units, with the variables that its tasks pass to the role `schedule`."""

from __future__ import annotations

import configparser
import json
import re
import shlex
import subprocess
from pathlib import Path
from typing import Any

import yaml
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from jinja2.nativetypes import NativeEnvironment
from langflow_ha import ROOT


def defaults(role: str) -> dict[str, Any]:
    found: dict[str, Any] = yaml.safe_load((ROOT / f"roles/{role}/defaults/main.yml").read_text())
    return found


def handed(role: str, values: dict[str, Any]) -> dict[str, Any]:
    """Return the variables that the role passes to `schedule`, given its own `values`."""
    tasks = yaml.safe_load((ROOT / f"roles/{role}/tasks/main.yml").read_text())
    (task,) = (task for task in tasks if "ansible.builtin.import_role" in task)
    environment = NativeEnvironment(undefined=StrictUndefined)
    environment.filters["to_json"] = json.dumps
    environment.filters["dirname"] = lambda path: str(Path(path).parent)
    return {
        name: environment.from_string(text).render(values) for name, text in task["vars"].items()
    }


def rendered(role: str, kind: str, values: dict[str, Any]) -> str:
    """Return a unit as Ansible renders it."""
    environment = Environment(
        loader=FileSystemLoader(ROOT / "roles/schedule/templates"),
        trim_blocks=True,
        keep_trailing_newline=True,
        undefined=StrictUndefined,
    )
    given = {**defaults("schedule"), **handed(role, {**defaults(role), **values})}
    return environment.get_template(f"schedule.{kind}.j2").render(given, ansible_managed="managed")


def settings(text: str) -> dict[str, str]:
    """Return all settings of a unit."""
    parser = configparser.RawConfigParser(strict=True)
    parser.optionxform = str  # type: ignore[assignment,method-assign]
    parser.read_string(text)
    return {name: value for section in parser.sections() for name, value in parser[section].items()}


def words(command: str) -> list[str]:
    """Split a command line as systemd does, and check that nothing is left for systemd to expand."""
    assert not re.search(r"[%$]", command.replace("%%", "").replace("$$", "")), command
    return [word.replace("%%", "%").replace("$$", "$") for word in shlex.split(command)]


def complaints(directory: Path, name: str, units: dict[str, str]) -> list[str]:
    """Return systemd's warnings about the units, which are given as kind → text."""
    for kind, text in units.items():
        (directory / f"{name}.{kind}").write_text(text)
    done = subprocess.run(
        ["systemd-analyze", "verify", "--man=no", *map(str, sorted(directory.iterdir()))],
        capture_output=True,
        text=True,
        check=False,
    )
    return [line for line in done.stderr.splitlines() if name in line]
