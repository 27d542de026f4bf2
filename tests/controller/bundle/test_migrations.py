"""Which migrations the previous version can keep running on, and the order of pending migrations."""

from __future__ import annotations

import io
import sys
import tarfile
import zipfile
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from langflow_ha.controller.bundle import artefacts, release
from langflow_ha.controller.bundle.cli import app
from langflow_ha.controller.bundle.migrations import (
    Migration,
    UnknownRevisionError,
    breaking_changes,
    graph,
    heads,
    parse,
    pending,
)
from typer.testing import CliRunner

from tests.support.upgrade import OLD, World

pytest_plugins = ["tests.support.upgrade_fixtures"]

HEAD = '''"""Change something.

Phase: {phase}
"""
import sqlalchemy as sa
from alembic import op
from langflow.utils import migration

revision: str = "{revision}"
down_revision = {parents!r}
TABLE = "flow"
'''


def script(
    body: str, revision: str = "b", parents: object = "a", phase: str = "EXPAND", beside: str = ""
) -> str:
    lines = "\n".join(f"    {line}" for line in body.splitlines())
    head = HEAD.format(revision=revision, parents=parents, phase=phase)
    return f"{head}{beside}\n\ndef upgrade():\n{lines}\n\n\ndef downgrade():\n    op.drop_table(TABLE)\n"


def incompatibilities(*texts: str) -> list[str]:
    """Return the reasons why the two versions cannot run side by side."""
    found = [migration for text in texts if (migration := parse(text, "x.py"))]
    return [reason for reasons in breaking_changes(found).values() for reason in reasons]


@pytest.mark.parametrize(
    "body",
    [
        "pass",
        "op.add_column(TABLE, sa.Column('x', sa.Integer()))",
        "op.add_column(TABLE, sa.Column('x', sa.Integer(), nullable=True))",
        "op.add_column(TABLE, sa.Column('x', sa.Integer(), nullable=False, server_default='1'))",
        "op.create_table('new', sa.Column('id', sa.Uuid(), nullable=False, primary_key=True))",
        "op.create_index('ix', TABLE, ['x'])",
        "op.create_index('ix', TABLE, ['x'], unique=False)",
        "op.create_table('new')\nop.create_index('ix', 'new', ['x'], unique=True)",
        "op.create_table('new')\nwith op.batch_alter_table('new') as b:\n    b.drop_constraint('fk')",
        "conn = op.get_bind()\nif migration.table_exists('x', conn):\n    sa.inspect(conn)",
        "c = op.get_bind()\nc.execute(sa.text('SELECT 1'))\nc.execute(sa.select(sa.table('x')))",
        "with op.batch_alter_table('flow') as b:\n    b.add_column(sa.Column('x', sa.Text()))\n"
        "    b.create_index(b.f('ix'), ['x'])",
        "with op.get_context().autocommit_block():\n    op.create_index('ix', TABLE, ['x'])",
    ],
)
def test_additive_migrations_are_backward_compatible(body: str) -> None:
    assert incompatibilities(script(body)) == []


@pytest.mark.parametrize(
    ("body", "words"),
    [
        ("op.drop_column(TABLE, 'x')", "drop column (flow)"),
        ("op.drop_table(TABLE)", "drop table (flow)"),
        ("op.drop_index('ix', TABLE)", "drop index (flow)"),
        ("op.rename_table(TABLE, 'y')", "rename table"),
        ("op.alter_column(TABLE, 'x', type_=sa.Text())", "alter column (flow)"),
        ("op.create_unique_constraint('u', TABLE, ['x'])", "create unique constraint (flow)"),
        ("op.create_check_constraint('c', TABLE, 'x > 1')", "create check constraint"),
        ("op.create_index('ix', TABLE, ['x'], unique=True)", "adds a unique index"),
        ("op.create_index('ix', TABLE, ['x'], unique=UNIQUE)", "adds a unique index"),
        ("op.add_column(TABLE, sa.Column('x', sa.Text(), nullable=False))", "NOT NULL"),
        ("op.add_column(TABLE, sa.Column('x', sa.Text(), nullable=N))", "NOT NULL"),
        (
            "op.add_column(TABLE, sa.Column('x', sa.Text(), nullable=False, server_default=None))",
            "NOT NULL",
        ),
        ("op.add_column(TABLE, sa.Column('x', sa.Text(), **more))", "cannot analyse"),
        ("op.add_column(TABLE, column)", "cannot analyse"),
        ("op.add_column(TABLE, sa.Column('x', sa.Text(), unique=True))", "primary key"),
        ("op.execute('UPDATE flow SET x = 1')", "execute"),
        ("op.execute('SELECT 1')", "execute"),
        ("op.bulk_insert(table, rows)", "writes rows"),
        ("op.get_bind().execute(sa.text('UPDATE x SET y = 1'))", "runs raw SQL"),
        ("conn.execute(sa.text('SELECT 1 INTO y'))", "runs raw SQL"),
        ("conn.execute(sa.text(QUERY))", "runs raw SQL"),
        ("conn.execute(sa.update(table).values(x=1))", "runs raw SQL"),
        ("c = op.get_bind()\nbackfill(c)", "passes the database connection to backfill"),
        ("Session(bind=op.get_bind())", "passes the database connection to Session"),
        ("o = op\no.drop_table('x')", "uses op in a way"),
        ("getattr(op, 'drop_' + 'table')('x')", "uses op in a way"),
        ("f = op.drop_table\nf('x')", "uses op in a way"),
        ("b = op.batch_alter_table('x')\nb.__enter__().drop_column('y')", "batch alter table"),
        ("with op.batch_alter_table('x') as b:\n    b.drop_column('y')", "drop column (x)"),
        ("with op.batch_alter_table('x') as b:\n    b.alter_column('y')", "alter column (x)"),
        ("import langflow.fill", "uses langflow.fill, which this check does not analyse"),
        ("from alembic import context", "uses alembic.context, which this check does not analyse"),
    ],
)
def test_destructive_or_unanalysable_migrations_are_incompatible(body: str, words: str) -> None:
    found = incompatibilities(script(body))
    assert len(found) == 1 and words in found[0]


def test_helper_functions_called_by_upgrade_are_analysed() -> None:
    beside = "\n\ndef _more(x):\n    op.drop_table(TABLE)\n    fill(x)\n"
    assert incompatibilities(script("_more(op.get_bind())", beside=beside)) == [
        "drop table (flow)",
        "passes the database connection to fill",
    ]
    assert incompatibilities(script("pass", beside=beside)) == [], (
        "a helper that upgrade() does not call must be ignored"
    )


def test_batch_operations_are_attributed_to_their_own_table() -> None:
    """One function reuses the batch variable's name, as LangFlow's migration d42f18a9b760 does."""
    body = (
        "op.create_table('new')\n"
        "with op.batch_alter_table('{0}') as b:\n    b.drop_column('x')\n"
        "with op.batch_alter_table('{1}') as b:\n    b.add_column(sa.Column('x', sa.Text()))"
    )
    assert incompatibilities(script(body.format("new", "flow"))) == []
    assert incompatibilities(script(body.format("flow", "new"))) == ["drop column (flow)"]


def test_changing_a_table_created_in_the_same_upgrade_is_compatible() -> None:
    makes = script("op.create_table('new')", "b", "a")
    changes = script("op.drop_column('new', 'x')", "c", "b")
    assert incompatibilities(makes, changes) == []
    assert incompatibilities(changes) == ["drop column (new)"], "the table predates this upgrade"


def test_a_migration_marked_contract_is_incompatible() -> None:
    assert "CONTRACT" in incompatibilities(script("pass", phase="CONTRACT"))[0]
    assert incompatibilities(script("pass", phase="EXPAND, CONTRACT may follow")) == []


def test_a_script_without_an_upgrade_function_is_incompatible() -> None:
    assert "no function upgrade()" in incompatibilities(HEAD.format(revision="b", parents="a", phase="EXPAND"))[0]  # fmt: skip


def test_parse_skips_other_modules_and_names_a_malformed_script() -> None:
    assert parse("from x import y\n", "__init__.py") is None
    with pytest.raises(ValueError, match=r"x\.py"):
        parse("revision = make()\ndown_revision = None\n", "x.py")
    with pytest.raises(ValueError, match=r"x\.py: it has no down_revision"):
        parse("revision = 'a'\n", "x.py")


def known(**parents: tuple[str, ...]) -> dict[str, Migration]:
    return {name: Migration(name, of, name, frozenset(), ()) for name, of in parents.items()}


TREE = known(a=(), b=("a",), c=("a",), d=("b", "c"), e=("d",))


@pytest.mark.parametrize(
    ("at", "waiting"),
    [((), "abcde"), (("a",), "bcde"), (("b",), "cde"), (("b", "c"), "de"), (("e",), "")],
)
def test_pending_migrations_are_ordered_parents_first(at: tuple[str, ...], waiting: str) -> None:
    assert [migration.revision for migration in pending(TREE, at)] == list(waiting)


def test_an_unknown_database_revision_is_rejected() -> None:
    with pytest.raises(UnknownRevisionError, match="z"):
        pending(TREE, ("e", "z"))


def test_a_missing_parent_revision_is_rejected() -> None:
    with pytest.raises(ValueError, match="depends on a revision that is missing"):
        pending(known(a=(), c=("b",)), ("a",))


def test_heads_are_the_revisions_without_children() -> None:
    assert heads(TREE) == ("e",)
    assert heads(known(a=(), b=("a",), c=("a",))) == ("b", "c")


@given(st.dictionaries(st.sampled_from("bcdefg"), st.sets(st.sampled_from("abcdef"))))
def test_pending_order_is_topological_for_any_history(drawn: dict[str, set[str]]) -> None:
    tree = known(
        a=(), **{n: tuple(sorted(p for p in parents if p < n and (p == "a" or p in drawn))) for n, parents in drawn.items()}
    )  # fmt: skip
    order = [migration.revision for migration in pending(tree, ())]
    assert sorted(order) == sorted(tree)
    for name in tree:
        assert all(order.index(parent) < order.index(name) for parent in tree[name].parents)


def bundle(path: Path, scripts: dict[str, str]) -> Path:
    wheel = io.BytesIO()
    with zipfile.ZipFile(wheel, "w") as files:
        for name, text in scripts.items():
            files.writestr(f"langflow/alembic/versions/{name}", text)
    with tarfile.open(path, "w") as archive:
        member = tarfile.TarInfo("wheels/langflow_base-9.9.9-py3-none-any.whl")
        member.size = len(wheel.getvalue())
        archive.addfile(member, io.BytesIO(wheel.getvalue()))
    artefacts.seal(path)
    return path


ROOT = script("pass", "a", None)
HARMLESS = {"__init__.py": "", "a.py": ROOT, "b.py": script("op.create_table('new')")}
HARMFUL = HARMLESS | {"c.py": script("op.drop_table(TABLE)", "c", "b")}


@pytest.mark.parametrize(
    ("scripts", "at", "code", "words"),
    [
        (HARMLESS, "a", 0, "1 migrations are pending, 0 of them prevent"),
        (HARMFUL, "a", 3, "c (Change something): drop table (flow)"),
        (HARMFUL, "c", 0, "0 migrations are pending"),
        (HARMFUL, "z", 1, "does not know the database's revision z"),
        ({}, "a", 1, "has no migrations"),
    ],
)
def test_migrations_command_reports_compatibility_and_exit_code(
    tmp_path: Path, scripts: dict[str, str], at: str, code: int, words: str
) -> None:
    path = bundle(tmp_path / "langflow.tar", scripts)
    result = CliRunner().invoke(app, ["migrations", at, "--bundle", str(path)])
    assert (result.exit_code, words in result.output) == (code, True), result.output


def test_migrations_command_rejects_a_bundle_with_a_wrong_checksum(tmp_path: Path) -> None:
    path = bundle(tmp_path / "langflow.tar", HARMLESS)
    with path.open("ab") as stream:
        stream.write(b"x")
    result = CliRunner().invoke(app, ["migrations", "a", "--bundle", str(path)])
    assert result.exit_code == 1 and "does not match its checksum file" in result.output


def test_a_bundle_without_a_langflow_wheel_is_rejected(tmp_path: Path) -> None:
    path = tmp_path / "other.tar"
    with tarfile.open(path, "w"):
        pass
    with pytest.raises(ValueError, match="0 wheels of langflow-base"):
        release.migrations(path)


def test_the_graph_has_every_script() -> None:
    assert sorted(graph(HARMFUL)) == ["a", "b", "c"]


@pytest.mark.playbooks
@pytest.mark.parametrize(
    ("version", "words"),
    [
        ("9.9.9", "make one with `langflow-ha bundle lock --version 9.9.9"),
        ("1.12.7", "does not know the database's revision old: a newer LangFlow created it"),
    ],
)
def test_upgrade_to_an_unlocked_or_too_old_version_fails_before_any_change(
    world: World, version: str, words: str
) -> None:
    """The cases are a version without a lock file, and one that predates the database's last migration."""
    options = ["-e", f"upgrade_command={Path(sys.executable).with_name('langflow-ha')}"]
    if version != "9.9.9":
        options += ["-e", f"langflow_bundle={bundle(world.path / 'langflow.tar', HARMLESS)}"]
    out = world.run("upgrade.yml", *options, version=version)
    assert world.code != 0 and f"Nothing was changed. langflow_version is {version}" in out, out
    assert words in out
    assert world.log == [] and world.versions() == [OLD, OLD]
