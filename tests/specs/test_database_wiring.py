"""What the wiring and the roles make of each kind of database."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import trust_as_template
from langflow_ha import ROOT
from langflow_ha.node.backup import config

from tests.specs.test_wiring import hosts_of

EXTERNAL = {
    "external_database_host": "db.test",
    "external_database_port": 6000,
    "external_database_name": "Main-db",
}


def rendered(directory: Path, role: str, text: str, settings: dict[str, Any]) -> Any:
    found, templar = next(hosts_of("standard", directory, **settings))
    own: dict[str, Any] = {}
    for file in ROOT.glob(f"roles/{role}/[dv]*/main.yml"):
        own |= DataLoader().load_from_file(str(file), trusted_as_template=True)
    if text.endswith(".j2"):
        text = (ROOT / "roles" / role / "templates" / text).read_text()
    templar.available_variables = own | found
    return templar.template(trust_as_template(text))


@pytest.mark.parametrize(
    ("settings", "place", "authority", "end"),
    [
        ({}, "127.0.0.1:5432/langflow", "tls/ca.crt", ""),
        (
            EXTERNAL,
            "db.test:5432/Main-db",
            "database-ca.crt",
            "&hostaddr=127.0.0.1&target_session_attrs=read-write",
        ),
    ],
)
@pytest.mark.parametrize("role", ["background_runs", "langflow_exporter"])
def test_the_url_is_the_released_one(
    tmp_path: Path, role: str, settings: dict[str, Any], place: str, authority: str, end: str
) -> None:
    name = role.partition("_")[2]
    given = settings | {"secret_langflow_database_password": "a/b@c +"}
    assert json.loads(rendered(tmp_path, role, f"{name}.secrets.j2", given))["database"] == (
        f"postgresql://langflow:a%2Fb%40c%20%2B@{place}?connect_timeout=2&tcp_user_timeout=3000"
        "&keepalives_idle=2&keepalives_interval=1&keepalives_count=3&sslmode=verify-full"
        f"&sslrootcert=/etc/langflow-ha/{authority}&application_name=langflow-ha-{name}{end}"
    )


@pytest.mark.parametrize("dumps", [True, False])
def test_turning_off_dumps_keeps_the_other_jobs(tmp_path: Path, dumps: bool) -> None:
    given = EXTERNAL | {"external_database_dumps": dumps}
    jobs = rendered(tmp_path, "backup", "{{ __backup_wanted_jobs | map(attribute='name') }}", given)
    assert jobs == ["full", "diff"] * dumps + [
        "files",
        "uploads",
        "flows",
        "config",
        "check",
        "verify",
    ]
    found = config.parse(json.loads(rendered(tmp_path, "backup", "backup.json.j2", given)))
    assert list(found.limits) == ["database"] * dumps + ["files", "flows", "config", "uploads"]
    assert found.database.external and found.database.external.dumps is dumps


@pytest.mark.parametrize(
    ("given", "limits"),
    [
        ({"database": 9, "files": 9}, {"database": 9, "files": 9, "uploads": 0.5}),
        ({"files": 9, "uploads": 2}, {"files": 9, "uploads": 2}),
        ({"database": 9, "uploads": 2}, {"database": 9}),
    ],
)
def test_uploads_are_saved_wherever_files_are(
    tmp_path: Path, given: dict[str, int], limits: dict[str, float]
) -> None:
    settings = EXTERNAL | {"backup_maximum_age_hours": given, "backup_retention_database_days": 7}
    found = config.parse(json.loads(rendered(tmp_path, "backup", "backup.json.j2", settings)))
    assert (found.limits, found.retention.recovery_days) == (limits, 7)
