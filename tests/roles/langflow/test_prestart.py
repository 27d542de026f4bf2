"""Decisions of the start guard, and the reading of migration scripts."""

from __future__ import annotations

import socket
import subprocess
import sys
from pathlib import Path

import pytest
from langflow_ha import ROOT
from langflow_ha.node.langflow import prestart

FILES = ROOT / "roles/langflow/files"


COMPLETE = {
    "LANGFLOW_HOST": "192.0.2.11",
    "LANGFLOW_PORT": "7860",
    "LANGFLOW_PROMETHEUS_PORT": "9190",
    "LANGFLOW_DATABASE_URL": "postgresql://x",
    "LANGFLOW_SECRET_KEY": "k",
    "LANGFLOW_SUPERUSER": "admin",
    "LANGFLOW_SUPERUSER_PASSWORD": "p",
    "LANGFLOW_CONFIG_DIR": "/var/lib/langflow/config",
    "LANGFLOW_STORAGE_TYPE": "s3",
    "LANGFLOW_OBJECT_STORAGE_BUCKET_NAME": "langflow",
    "AWS_ACCESS_KEY_ID": "a",
    "AWS_SECRET_ACCESS_KEY": "s",
    "LANGFLOW_JOB_QUEUE_TYPE": "redis",
    "LANGFLOW_REDIS_QUEUE_URL": "redis://q",
    "LANGFLOW_RATE_LIMIT_STORAGE_URI": "redis://r",
}
GOOD = {
    "environment": COMPLETE,
    "version": "1.13.0",
    "revisions": ["aa"],
    "known": frozenset({"aa", "bb"}),
}


@pytest.mark.parametrize(
    ("change", "code", "words"),
    [
        ({}, 0, "may start; schema: aa"),
        ({"revisions": []}, 0, "empty, will be created"),
        ({"revisions": ["zz"]}, 1, "revision zz, which LangFlow 1.13.0 does not know"),
        ({"revisions": ["aa", "zz"]}, 1, "revision zz"),
        ({"busy": {7860: "Address already in use"}}, 1, "port 7860 is not free"),
        ({"busy": {9190: "Address already in use"}}, 1, "port 9190 is not free"),
        (
            {"environment": {**COMPLETE, "LANGFLOW_SECRET_KEY": ""}},
            1,
            "no value for LANGFLOW_SECRET_KEY",
        ),
        ({"environment": {}}, 1, "LANGFLOW_DATABASE_URL"),
        (
            {"revisions": None, "away": {"the database": "refused"}},
            75,
            "the database does not answer: refused",
        ),
        ({"away": {"the queue": "closed"}}, 75, "the queue does not answer: closed"),
        ({"revisions": None}, 75, "could not be read"),
        # A refusal is reported even while a backend is down, because the operator has to act
        # anyway.
        ({"revisions": ["zz"], "away": {"the queue": "closed"}}, 1, "revision zz"),
    ],
)
def test_decide_allows_refuses_or_defers_the_start_with_a_reason(
    change: dict[str, object], code: int, words: str
) -> None:
    verdict = prestart.decide(prestart.Seen(**{**GOOD, **change}))
    assert verdict.code == code
    assert words in " ".join(verdict.lines)


def test_keys_of_a_backend_that_is_not_used_are_not_needed() -> None:
    environment = {
        key: value
        for key, value in COMPLETE.items()
        if not key.startswith(("AWS", "LANGFLOW_REDIS", "LANGFLOW_RATE", "LANGFLOW_OBJECT"))
    }
    environment |= {"LANGFLOW_STORAGE_TYPE": "local", "LANGFLOW_JOB_QUEUE_TYPE": "asyncio"}
    assert prestart.missing_keys(environment) == []
    environment["LANGFLOW_JOB_QUEUE_TYPE"] = "redis"
    assert prestart.missing_keys(environment) == [
        "LANGFLOW_RATE_LIMIT_STORAGE_URI",
        "LANGFLOW_REDIS_QUEUE_URL",
    ]


def test_revisions_are_read_without_importing(tmp_path: Path) -> None:
    (tmp_path / "a.py").write_text('raise SystemExit\nrevision: str = "aa"\ndown_revision = "99"\n')
    (tmp_path / "b.py").write_text('revision = "bb"  # comment\n')
    (tmp_path / "c.py").write_text("revision = compute()\n")
    assert prestart.known_revisions(tmp_path) == {"aa", "bb"}


def test_known_revisions_are_cached(tmp_path: Path) -> None:
    (tmp_path / "a.py").write_text('revision = "aa"')
    prestart.known_revisions(tmp_path)
    (tmp_path / "a.py").unlink()
    assert prestart.known_revisions(tmp_path) == {"aa"}


def test_wait_ends_at_the_timeout_or_at_a_final_verdict() -> None:
    queue_down = prestart.Seen(**{**GOOD, "away": {"the queue": "closed"}})
    now = [0.0]

    def sleep(seconds: float) -> None:
        now[0] += seconds

    assert prestart.wait(lambda: queue_down, 3, clock=lambda: now[0], sleep=sleep).code == 75
    assert now[0] == 3
    observations = iter([queue_down, queue_down, prestart.Seen(**GOOD)])
    assert (
        prestart.wait(lambda: next(observations), 60, clock=lambda: now[0], sleep=sleep).code == 0
    )
    assert (
        prestart.wait(
            lambda: prestart.Seen(environment={}), 60, clock=lambda: now[0], sleep=sleep
        ).code
        == 1
    )


def test_share_check_needs_the_directory_and_leaves_no_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(prestart.os.path, "ismount", lambda place: Path(place) == tmp_path)
    files = tmp_path / "files"
    with pytest.raises(FileNotFoundError):
        prestart.try_share(files)
    files.mkdir()
    prestart.try_share(files)
    assert list(files.iterdir()) == []


def test_unmounted_share_fails_the_check(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(prestart.os.path, "ismount", lambda place: Path(place) == Path("/"))
    with pytest.raises(OSError, match="the share is not mounted"):
        prestart.try_share(tmp_path)


def test_port_in_use_is_detected() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        assert prestart.port_error("127.0.0.1", port)
    assert prestart.port_error("127.0.0.1", port) is None


@pytest.mark.parametrize(
    ("revisions", "code"), [(["aa"], 0), ([], 0), (["aa", "zz"], 1), (OSError("away"), 75)]
)
def test_knows_schema_exit_code_depends_only_on_the_schema(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, revisions: list[str] | OSError, code: int
) -> None:
    """Other obstacles to a start, such as a busy port, do not affect the answer."""
    versions = tmp_path / "alembic" / "versions"
    versions.mkdir(parents=True)
    (versions / "a.py").write_text('revision = "aa"\n')

    def read(url: str) -> list[str]:
        assert url == "postgresql://x"
        if isinstance(revisions, OSError):
            raise revisions
        return revisions

    monkeypatch.setattr(prestart, "package_directory", lambda: tmp_path)
    monkeypatch.setattr(prestart, "read_schema", read)
    monkeypatch.setenv("LANGFLOW_DATABASE_URL", "postgresql://x")
    monkeypatch.setattr(sys, "argv", ["prestart", "--knows-schema"])
    assert prestart.main() == code


@pytest.mark.parametrize(
    ("words", "ran"),
    [
        ("schema", "/opt/langflow/current/venv/bin/python -I /usr/local/bin/langflow-ha-node langflow-prestart --show-schema"),
        ("--release /r knows-schema", "/r/venv/bin/python -I /usr/local/bin/langflow-ha-node langflow-prestart --knows-schema"),
        ("--release /r --environment /other --low-priority migration", "/r/venv/bin/langflow migration"),
        ("--release /r migration", "/r/venv/bin/langflow migration"),
        ("--release /r --environment /other script x.py", "/r/venv/bin/python -I x.py"),
    ],
)  # fmt: skip
def test_langflow_admin_runs_the_command_in_the_requested_release(
    tmp_path: Path, words: str, ran: str
) -> None:
    stub = tmp_path / "systemd-run"
    stub.write_text('#!/bin/sh\necho "$@"\n')
    stub.chmod(0o755)
    (tmp_path / "systemctl").write_text("#!/bin/sh\necho 4096\n")
    (tmp_path / "systemctl").chmod(0o755)
    done = subprocess.run(
        [FILES / "langflow-admin", *words.split()],
        env={"PATH": f"{tmp_path}:/usr/bin:/bin"},
        check=True,
        capture_output=True,
        text=True,
        stdin=subprocess.DEVNULL,
    )
    options, _, command = done.stdout.strip().partition(" -- ")
    lib = "/usr/local/lib/langflow-ha"
    assert command == f"{lib}/langflow-admin --in-unit {ran}"
    assert ("EnvironmentFile=/other" in options) == ("--environment" in words)
    for limit in ("MemoryMax=4096", "CPUWeight=20"):
        assert (limit in options) == ("--low-priority" in words)
