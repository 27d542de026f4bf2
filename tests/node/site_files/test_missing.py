"""The list of files that have a row but no content."""

import json
from dataclasses import asdict

from langflow_ha.node.site_files import cli, missing
from langflow_ha.node.site_files.config import Database, Tenant

from tests.support.site_files import configured

ROWS = [
    ["ann", "1", "1/old.txt"],
    ["ann", "1", "sample.txt"],
    ["ann", "1", "user-1/new.txt"],
    ["ann", "1", "user-1/lost.txt"],
    ["bob\x1b\n", "2", "2/old.txt"],
]
LISTING = "files/1/old.txt\nfiles/1/sample.txt\nfiles/user-1/new.txt\nfiles/flow-1/lost.txt\n"


def test_missing_files_are_listed_by_user_although_one_tenant_fails(tmp_path, monkeypatch, capsys):
    (tmp_path / "db").write_text("".join(json.dumps(row) + "\n" for row in ROWS))
    (tmp_path / "dbacme").write_text('["eve", "3", "3/x"]\n')
    monkeypatch.setattr(missing, "PSQL", ("sh", "-c", f"cat {tmp_path}/$5 2>/dev/null", "psql"))
    monkeypatch.setattr(missing.Endpoints, "status", lambda *_: 200)
    monkeypatch.setattr(missing.Rclone, "__call__", lambda *_: LISTING)
    config = configured(
        tmp_path,
        tenants=tuple(Tenant(name, "a", "a") for name in ("beta", "acme")),
        databases=tuple(Database(name, f"db{name}", "login") for name in ("", "beta", "acme")),
    )
    (tmp_path / "config").write_text(json.dumps(asdict(config)))

    assert cli.main(["--config", str(tmp_path / "config"), "missing"]) == 0

    head, *lines = capsys.readouterr().out.splitlines()
    assert head.startswith("Missing files: 3.")
    assert lines == [
        "User 'ann': 'lost.txt'",
        r"User 'bob\x1b\n': 'old.txt'",
        "User 'eve' of tenant acme: 'x'",
        "The missing files of tenant beta are unknown: psql: ''",
    ]
