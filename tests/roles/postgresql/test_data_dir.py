"""Units that work on the database may write where its data directory is."""

from __future__ import annotations

import re

import pytest
from langflow_ha import ROOT

from tests.support.postgresql import rendered

UNITS = {
    "postgresql": "unit.conf.j2",
    "backup": "langflow-ha-backup.service.j2",
}


@pytest.mark.parametrize("role", UNITS)
@pytest.mark.parametrize(
    ("data", "further"),
    [("/var/lib/postgresql/17/langflow", set()), ("/srv/database/langflow", {"/srv/database"})],
)
def test_the_unit_may_write_beside_the_data_directory(
    role: str, data: str, further: set[str]
) -> None:
    unit = (ROOT / "roles" / role / "templates" / UNITS[role]).read_text()
    # Only these lines: the others need more of a site.
    lines = unit[
        unit.index("ProtectSystem=") : unit.index(
            "ProtectHome=" if role == "postgresql" else "{% if backup_textfile"
        )
    ]
    text = rendered(role, lines, postgresql_data_dir=data, backup_database_directory=data)
    paths = {path for line in re.findall("ReadWritePaths=(.*)", text) for path in line.split()}
    own = {
        "/var/lib/postgresql",
        "/run/postgresql",
        rendered(role, "{{ backup_work_directory | default('') }}"),
    }
    assert paths - own == further
