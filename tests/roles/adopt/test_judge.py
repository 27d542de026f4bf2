"""The reasons to refuse adopting an instance, and the reading of its copy."""

from __future__ import annotations

import importlib.util
import sqlite3
import sys
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.node.users.accounts import KIT_NAME

ROLE = ROOT / "roles" / "adopt"


def load(path: Path) -> ModuleType:
    """Import a file of the role by its path."""
    spec = importlib.util.spec_from_file_location(path.stem, path)
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    sys.modules[path.stem] = module
    spec.loader.exec_module(module)
    return module


adopt = load(ROOT / "scripts/langflow_ha/node/adopt/judge.py")

MARK = "adopt: unfinished"
WANTED = adopt.Wanted("langflow_adopted", "langflow_before_adoption", MARK)
CLUSTER = adopt.Cluster(
    users=("admin",),
    flows=25,
    databases={"langflow": "", "postgres": ""},
    superuser="admin",
    known=frozenset({"r1", "r2"}),
)
COPY = adopt.Copy("r2", (adopt.User("ann", superuser=True), adopt.User("bob")), {"flow": 3})


def test_fresh_cluster_accepts_the_adoption() -> None:
    assert adopt.judge(COPY, CLUSTER, WANTED) == ([], [])


@pytest.mark.parametrize(
    ("copy", "cluster", "wanted", "words"),
    [
        ({"revision": "r9"}, {}, {}, "the old instance is newer"),
        ({"revision": ""}, {}, {}, "no LangFlow schema"),
        ({"users": ()}, {}, {}, "has no users"),
        ({"knowledge_bases": 2}, {}, {}, "2 knowledge bases"),
        ({"knowledge_bases_listed": False}, {}, {}, "only on disk"),
        ({"users": (adopt.User("Admin"),)}, {}, {}, "who is not a superuser"),
        ({"users": (adopt.User("admin", superuser=True),)}, {}, {}, "superuser_password"),
        ({"files_bytes": 1 << 30}, {"free_bytes": 1 << 30}, {}, "1024 MiB free, and 1280 MiB"),
        ({}, {"users": ("admin", KIT_NAME, "zoe", "yan")}, {}, "besides admin (yan, zoe)"),
        ({}, {"databases": {"langflow_before_adoption": ""}}, {}, "from an earlier adoption"),
        ({}, {"databases": {"langflow_adopted": "mine"}}, {}, "from an unfinished adoption"),
    ],
)
def test_each_blocker_is_rejected_with_its_reason(
    copy: dict[str, Any], cluster: dict[str, Any], wanted: dict[str, Any], words: str
) -> None:
    refusals, _ = adopt.judge(
        replace(COPY, **copy), replace(CLUSTER, **cluster), replace(WANTED, **wanted)
    )
    assert len(refusals) == 1 and words in refusals[0]


def test_adoption_interrupted_after_the_database_swap_points_to_site_yml() -> None:
    databases = {"langflow": "", "langflow_before_adoption": ""}
    cluster = replace(CLUSTER, users=("ann", "bob"), databases=databases)
    assert "site.yml finishes it" in adopt.judge(COPY, cluster, WANTED)[0][0]


def test_older_schema_is_accepted() -> None:
    assert adopt.judge(replace(COPY, revision="r1"), CLUSTER, WANTED)[0] == []


def test_existing_cluster_users_are_accepted_with_replace() -> None:
    busy = replace(CLUSTER, users=("admin", "zoe"))
    assert adopt.judge(COPY, busy, replace(WANTED, replace=True))[0] == []


def test_database_left_by_an_unfinished_adoption_is_accepted() -> None:
    left = replace(CLUSTER, databases={"langflow": "", "langflow_adopted": MARK})
    assert adopt.judge(COPY, left, WANTED)[0] == []


def test_superuser_with_the_sites_password_is_accepted() -> None:
    copy = replace(COPY, users=(adopt.User("admin", superuser=True, password_fits=True),))
    assert adopt.judge(copy, CLUSTER, WANTED)[0] == []


def test_auto_login_user_becomes_the_superuser_or_causes_a_warning() -> None:
    default = adopt.User("langflow", superuser=True, signed_in=False)
    copy = replace(COPY, users=(default,))
    refusals, warnings = adopt.judge(copy, CLUSTER, WANTED)
    assert refusals == [] and len(warnings) == 1 and "deactivate" in warnings[0]
    claiming = replace(CLUSTER, users=("langflow",), superuser="langflow")
    assert adopt.judge(copy, claiming, WANTED) == ([], [])
    signed_in = replace(copy, users=(replace(default, signed_in=True),))
    assert adopt.judge(signed_in, claiming, WANTED) == ([], [])
    refusals, warnings = adopt.judge(signed_in, CLUSTER, WANTED)
    assert refusals == [] and len(warnings) == 1 and "reset-password langflow" in warnings[0]


@pytest.fixture
def database(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The copy of an old instance, for a cluster with an object store."""
    monkeypatch.setenv("LANGFLOW_STORAGE_TYPE", "s3")
    path = tmp_path / "langflow.db"
    connection = sqlite3.connect(path)
    connection.executescript(
        """
        CREATE TABLE alembic_version (version_num);
        INSERT INTO alembic_version VALUES ('r2');
        CREATE TABLE "user" (username, password, is_superuser, last_login_at);
        INSERT INTO "user" VALUES ('bob', 'x', 0, NULL), ('ann', 'x', 1, '2026-01-01');
        CREATE TABLE knowledge_base (id);
        CREATE TABLE flow (id);
        INSERT INTO flow VALUES (1), (2);
        """
    )
    connection.close()
    return path


def test_read_copy_returns_revision_users_and_row_counts(database: Path) -> None:
    copy = adopt.read_copy(database, "Ann", lambda hashed: hashed == "x")
    assert copy == adopt.Copy(
        "r2",
        (
            adopt.User("bob", signed_in=False),
            adopt.User("ann", superuser=True, password_fits=True),
        ),
        {"flow": 2},
    )


def run_judge(
    database: Path, monkeypatch: pytest.MonkeyPatch, cluster: Any, wanted: Any = WANTED
) -> dict[str, Any]:
    """Validate a copy, with stubs for LangFlow and the cluster."""
    monkeypatch.setattr(adopt, "known_revisions", lambda: (cluster.known, "r2"))
    monkeypatch.setattr(adopt, "read_cluster", lambda *_: cluster)
    monkeypatch.setattr(adopt, "password_check", lambda _: lambda _: False)
    monkeypatch.setenv("LANGFLOW_SUPERUSER_PASSWORD", "")
    found: dict[str, Any] = adopt.run_judge(database.parent, wanted)
    return found


@pytest.mark.parametrize(
    ("superuser", "still"), [("langflow", ["ann"]), ("admin", ["ann", "langflow"])]
)
def test_auto_login_sign_in_is_cleared_only_for_the_clusters_superuser(
    database: Path, monkeypatch: pytest.MonkeyPatch, superuser: str, still: list[str]
) -> None:
    with closing(sqlite3.connect(database)) as connection, connection:
        connection.execute("INSERT INTO \"user\" VALUES ('langflow', 'x', 1, '2026-01-01')")
    cluster = replace(CLUSTER, users=(superuser,), superuser=superuser)
    assert run_judge(database, monkeypatch, cluster)["refusals"] == []
    users = adopt.read_copy(database, superuser, lambda _: False).users
    assert [user.name for user in users if user.signed_in] == still


def test_disk_only_knowledge_bases_are_rejected_unless_accepted(
    database: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def migrate(database: Path) -> None:
        with closing(sqlite3.connect(database)) as connection:
            connection.execute("CREATE TABLE knowledge_base (id)")

    def age() -> None:
        with closing(sqlite3.connect(database)) as connection, connection:
            connection.execute("DROP TABLE knowledge_base")
            connection.execute("UPDATE alembic_version SET version_num = 'r1'")

    monkeypatch.setattr(adopt, "migrate", migrate)
    age()
    (refusal,) = run_judge(database, monkeypatch, CLUSTER)["refusals"]
    assert '{"adopt_accept": ["knowledge_bases"]}' in refusal
    age()
    known = replace(WANTED, accepted=("knowledge_bases",))
    assert run_judge(database, monkeypatch, CLUSTER, known)["refusals"] == []


@pytest.mark.parametrize(("free", "refusals"), [((256 << 20) + 2, 1), ((256 << 20) + 3, 0)])
def test_shared_directory_needs_free_space_only_for_missing_files(
    database: Path, monkeypatch: pytest.MonkeyPatch, free: int, refusals: int
) -> None:
    share = database.parent / "share"
    for file in ("files/u/there", "files/u/new", "share/u/there"):
        path = database.parent / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(b"abc")
    monkeypatch.setenv("LANGFLOW_STORAGE_TYPE", "local")
    monkeypatch.setenv("LANGFLOW_CONFIG_DIR", str(share))
    found = run_judge(database, monkeypatch, replace(CLUSTER, free_bytes=free))["refusals"]
    assert len(found) == refusals


def test_non_langflow_database_has_no_revision(tmp_path: Path) -> None:
    path = tmp_path / "other.db"
    sqlite3.connect(path).close()
    assert adopt.read_revision(path) == ""


def test_settings_point_at_the_copy_and_at_the_new_database(tmp_path: Path) -> None:
    url = "postgresql://langflow:p%2Fw@127.0.0.1:5432/langflow?sslmode=verify-full"
    key = tmp_path / "secret_key"
    files = adopt.settings({"LANGFLOW_DATABASE_URL": url}, tmp_path, key, "langflow_adopted")
    target = "postgresql://langflow:p%2Fw@127.0.0.1:5432/langflow_adopted?sslmode=verify-full"
    assert files["target.env"] == {"LANGFLOW_DATABASE_URL": target}
    assert files["source.env"]["LANGFLOW_MIGRATION_TARGET_URL"] == target
    assert files["source.env"]["LANGFLOW_DATABASE_URL"] == f"sqlite:///{tmp_path}/langflow.db"
    assert files["source.env"]["LANGFLOW_TARGET_SECRET_KEY_FILE"] == str(key)
    assert adopt.environment_file({"A": 'say "$1"\\'}) == 'A="say \\"\\$1\\"\\\\"\n'
