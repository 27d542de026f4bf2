"""Every timer of the role `backup` starts a unit that the role writes, with a command that the backup tool knows."""

from __future__ import annotations

import configparser
from typing import Any

import pytest
import yaml
from jinja2 import Environment, FileSystemLoader
from langflow_ha import ROOT
from langflow_ha.node.backup import cli

ROLE = ROOT / "roles/backup"
VARS = yaml.safe_load((ROLE / "vars/main.yml").read_text("utf-8"))
JOBS = [*VARS["__backup_scheduled_jobs"], VARS["__backup_resume_job"]]


@pytest.mark.parametrize("job", JOBS, ids=lambda job: str(job["name"]))
def test_timer_starts_a_valid_command_of_the_backup_tool(job: dict[str, Any]) -> None:
    unit, _, instance = job["service"].removesuffix(".service").partition("@")
    (service,) = (s for s in VARS["__backup_services"] if s["name"] == f"{unit}@.service")
    words = service["command"].replace("%i", instance).split()
    assert cli._arguments().parse_args(words).command == words[0]


def test_full_backup_retention_is_by_time_and_archiving_is_synchronous() -> None:
    environment = Environment(loader=FileSystemLoader(ROLE / "templates"), trim_blocks=True)
    values = yaml.safe_load((ROLE / "defaults/main.yml").read_text("utf-8"))
    given = values | {"backup_passphrase": "x", "backup_site_name": "blue"}
    parser = configparser.ConfigParser()
    parser.read_string(environment.get_template("pgbackrest.conf.j2").render(given))
    kept = parser["global"]
    assert kept["repo1-retention-full-type"] == "time", (
        "by default, pgBackRest retains a number of backups instead of days"
    )
    assert int(kept["repo1-retention-full"]) == values["backup_retention_database_days"]
    assert "archive-async" not in kept, (
        "asynchronous archiving ignores archive-push-queue-max for a rejected segment"
    )


def test_each_backup_job_starts_the_unit_instance_of_its_name() -> None:
    made = {j["name"]: j["service"] for j in JOBS if "-run@" in j["service"]}
    assert all(service.endswith(f"@{name}.service") for name, service in made.items())
    assert "full" in made
