"""Times the operator's commands on a lab, from their start to their exit, for a usual and a tenfold number of things."""

from __future__ import annotations

import json
import secrets
import ssl
import subprocess
import tempfile
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.bench.on_rig import timed
from langflow_ha.dev.bench.scaling import FACTOR, Timing, judge_growth
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.demo.steps import tool
from langflow_ha.dev.rig.flows import Canvas
from langflow_ha.dev.rig.user import User

USUAL = 20
"""Accounts, and one user's flows and files."""
BACKUP_LIST_S = 3.0
HASHES = """
import os, time, bcrypt
started = time.process_time()
bcrypt.hashpw(b"password", bcrypt.gensalt())
print((time.process_time() - started) / len(os.sched_getaffinity(0)))
"""
HASH_FACTOR = 1.5


class Operator:
    """Runs commands, and keeps the time of each."""

    def __init__(self, lab: str) -> None:
        self.lab = lab
        self.seconds: dict[str, float] = {}

    def __call__(self, command: str, *arguments: str | Path) -> str:
        argv = [tool("langflow-ha"), *command.split(), *arguments, f"--name={self.lab}"]
        self.seconds[command], done = timed(
            lambda: subprocess.run(argv, capture_output=True, text=True, check=False)
        )
        if done.returncode:
            raise RuntimeError(f"`{command}` failed: {(done.stdout + done.stderr)[-500:]}")
        return done.stdout

    def rows(self, command: str, *arguments: str | Path) -> Any:
        (found,) = json.loads(self(command, *arguments, "--json")).values()
        return found


@contextmanager
def _accounts(site: Site, run: Operator, count: int, scratch: Path) -> Iterator[list[str]]:
    """Import accounts that share one password, which the file `password` has. They are deleted afterwards."""
    prefix, password = f"bench-{uuid.uuid4().hex[:6]}", secrets.token_urlsafe()
    names = [f"{prefix}-{number}" for number in range(count)]
    (scratch / "password").write_text(password, "utf-8")
    lines = ["username,password", *(f"{name},{password}" for name in names)]
    (file := scratch / "users.csv").write_text("\n".join(lines), "utf-8")
    admin = _log_in(site, site.superuser, site.credentials["password"])
    try:
        run("users import", file)
        yield names
    finally:
        query = {"search": prefix, "limit": count}
        for user in admin.call("GET", "/api/v1/users/", params=query)["users"]:
            admin.call("DELETE", f"/api/v1/users/{user['id']}")
        for key in admin.call("GET", "/api/v1/api_key/", headers=admin.bearer)["api_keys"]:
            if key["name"] == "rig":
                admin.call("DELETE", f"/api/v1/api_key/{key['id']}", headers=admin.bearer)


def _log_in(site: Site, name: str, password: str) -> User:
    return User(site, name, password, ssl.create_default_context(cafile=site.ca_file))


def _work(user: User, count: int) -> str:
    """Give a user `count` flows and files, and as many deleted ones. Return the ID of a finished run."""
    canvas = Canvas(user.components)
    canvas.add("ChatOutput", input_value=canvas.add("ChatInput"))
    for name in ("deleted", "kept"):
        flows = [{"name": f"{name}-{number}", "data": canvas.data} for number in range(count)]
        saved = user.call("POST", "/api/v1/flows/batch/", json={"flows": flows})
        files = [
            user.call("POST", "/api/v2/files", files={"file": (f"{flow['name']}.txt", b"text")})
            for flow in flows
        ]
        if name == "deleted":
            user.call("DELETE", "/api/v1/flows/", json=[flow["id"] for flow in saved])
            user.call("DELETE", "/api/v2/files/batch/", json=[file["id"] for file in files])
    user.outcome(job := user.background(saved[0]["id"]))
    return job


def _time_all(site: Site, lab: str, count: int) -> dict[str, float]:
    """Run each command once. Those that take a list get all the accounts."""
    run = Operator(lab)
    with tempfile.TemporaryDirectory() as directory:
        scratch = Path(directory)
        with _accounts(site, run, count, scratch) as names:
            ann, bob, team = names[0], names[1], f"team-of-{names[0]}"
            job = _work(_log_in(site, ann, (scratch / "password").read_text("utf-8")), count)
            hers = f"--owner={ann}"
            run("teams create", team)
            run("teams add", team, *names)
            (share,) = run.rows(
                "shares add", "--flow=kept-0", hers, f"--team={team}", "--level=run"
            )
            for command in (
                *("status", "status --disk", "backup list", "usage", "audit", "runs list"),
                *("runs list --failed", "users list", "users identities", "teams list"),
                *("shares list", "keys list", "flows list", "flows deleted", "files deleted"),
            ):
                run(command)
            run("support-bundle", f"--output={scratch / 'support.tar.gz'}")
            run("runs show", job)
            for verb in ("isolate", "pause", "cancel", "release"):
                run(f"runs {verb}", "kept-0", hers)
            for subject, suffix in (("flows", ""), ("files", ".txt")):
                run(f"{subject} restore", f"deleted-0{suffix}", hers)
                run(f"{subject} purge", f"deleted-1{suffix}", hers)
            run("shares remove", share["id"])
            run("teams remove", team, *names)
            run("teams delete", team)
            run("keys revoke", "rig", hers)
            run("users show", ann)
            run("users reset-password", ann)
            for verb in ("promote", "demote", "disable", "enable"):
                run(f"users {verb}", *names)
            run("users transfer", ann, bob)
            run("users remove", bob, "--erase")
    return run.seconds


def measure(site: Site, lab: str) -> list[Timing]:
    """Each time is of one run."""
    usual, tenfold = (_time_all(site, lab, USUAL * factor) for factor in (1, FACTOR))
    return [Timing(f"`{name}`", (usual[name], tenfold[name])) for name in sorted(usual)]


def hash_seconds(site: Site) -> float:
    """Return the time of one password hash on a LangFlow node that hashes on all its cores."""
    node = next(node for node in site.nodes if "langflow" in node.groups)
    argv = node.command("/opt/langflow/current/venv/bin/python -")
    return float(subprocess.check_output(argv, input=node.stdin(HASHES), text=True))


def judge(timings: list[Timing], hash_s: float) -> list[Target]:
    """Both limits apply to the tenfold size."""
    large = {timing.name: timing.kit[1] for timing in timings}
    rows, imported, listed = USUAL * FACTOR, large["`users import`"], large["`backup list`"]
    return [
        judge_growth(timings, "commands"),
        Target(
            f"`users import` of {rows} rows takes at most {HASH_FACTOR:g} times the time of their password hashes",
            f"{imported:.0f} s; ratio {imported / (rows * hash_s):.2f}",
            imported <= HASH_FACTOR * rows * hash_s,
            f"the hashes on all cores: {rows * hash_s:.0f} s",
        ),
        Target(
            f"`backup list` takes at most {BACKUP_LIST_S:g} s",
            f"{listed:.1f} s",
            listed <= BACKUP_LIST_S,
        ),
    ]
