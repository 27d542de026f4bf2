"""Measure the backup jobs on generated data. A benchmark, not a test.

Run it as root in a throw-away Debian container that has PostgreSQL 17, pgBackRest, restic and rclone, and nothing else running:

    python3 molecule/longrun/measure_backups.py FLOW.json --flows 10000 --runs 1000000 --files 100000

FLOW.json is copied for every flow; take one of LangFlow's starter projects. A run is one `trace` row, without spans or messages. The files have 1 KB
of random bytes each, and are in a directory, as is the backup target. Patroni is not involved. CPU time and memory are those of the whole container,
so they include the work of the live PostgreSQL. Memory is the peak of anonymous pages above the level at the job's start.
"""

from __future__ import annotations

import argparse
import functools
import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

KIT = Path(__file__).resolve().parents[2]
BASE = Path("/var/lib/measure")
BIN = "/usr/lib/postgresql/17/bin"
CGROUP = Path("/sys/fs/cgroup")
TOOL = [
    *(sys.executable, "-B", "-c"),
    f"import sys; sys.path.insert(0, {str(KIT / 'scripts')!r}); from langflow_ha.node.backup import cli, postgres; "
    "postgres._is = lambda _, role: role == 'primary'; sys.exit(cli.main())",
    f"--config={BASE}/backup.json",
]
"""langflow-ha-backup on a node that is always the primary."""
SCHEMA = """
CREATE TABLE "user" (id uuid PRIMARY KEY, username text);
CREATE TABLE folder (id uuid PRIMARY KEY, name text, user_id uuid);
CREATE TABLE flow (id uuid PRIMARY KEY, name text, data json, user_id uuid, folder_id uuid, updated_at timestamptz, version_token uuid);
CREATE TABLE trace (
    id uuid PRIMARY KEY, name text, status text, start_time timestamptz, end_time timestamptz, total_latency_ms int, total_tokens int,
    flow_id uuid, session_id text
);
INSERT INTO "user" VALUES (gen_random_uuid(), 'admin');
INSERT INTO folder SELECT gen_random_uuid(), 'Project', id FROM "user";
CREATE TEMPORARY TABLE model AS SELECT $flow${flow}$flow$::json AS data;
INSERT INTO flow SELECT gen_random_uuid(), 'Flow ' || n, data, user_id, id, now() FROM model, folder, generate_series(1, {flows}) n;
INSERT INTO trace
SELECT gen_random_uuid(), 'Flow ' || n % 1000, 'ok', now(), now(), n % 977, 0, md5((n % 1000)::text)::uuid, md5(n::text)
FROM generate_series(1, {runs}) n;
VACUUM flow, trace;
"""


def as_postgres(*command: str, script: str = "") -> str:
    done = subprocess.run(
        command,
        input=script,
        user="postgres",
        cwd="/",
        text=True,
        stdout=subprocess.PIPE,
        check=True,
    )
    return done.stdout.strip()


def sql(script: str, login: str = "langflow") -> str:
    return as_postgres("psql", "-XqAt", "--set=ON_ERROR_STOP=1", login, login, script=script)


def configure() -> None:
    """Write the settings that the role `backup` would."""
    for name in ("work", "files", "target/pgbackrest", "postgresql"):
        (BASE / name).mkdir(parents=True)
        shutil.chown(BASE / name, "postgres")
    (BASE / "passphrase").write_text("only-for-measuring")
    template = (KIT / "roles/backup/templates/pgbackrest.conf.j2").read_text()
    fixed = template.partition("repo1-cipher-type")[2].partition("\n[")[0].splitlines()[1:]
    settings = [
        *("[global]", f"repo1-path={BASE}/target/pgbackrest", "repo1-cipher-type=aes-256-cbc"),
        *("repo1-cipher-pass=only-for-measuring", "repo1-retention-full=28", "process-max=2"),
        *(line for line in fixed if "{" not in line),
        *("[site]", f"pg1-path={BASE}/postgresql/site", "pg1-socket-path=/var/run/postgresql"),
    ]
    Path("/etc/pgbackrest").mkdir(exist_ok=True)
    Path("/etc/pgbackrest/pgbackrest.conf").write_text("\n".join([*settings, ""]))
    database = {
        "stanza": "site",
        "version": "17",
        "data_directory": f"{BASE}/postgresql/site",
        "bin_directory": BIN,
        "socket_directory": "/var/run/postgresql",
        "port": 5432,
        "application": "langflow",
        "login": "langflow",
    } | dict.fromkeys(("patroni_url", "ca_file", "certificate", "key"), f"{BASE}/work")
    config = {
        "site": "site",
        "langflow_version": "1.13.0",
        "database": database,
        "target_store": None,
        "target_directory": f"{BASE}/target",
        "passphrase_file": f"{BASE}/passphrase",
        "files_store": None,
        "files_directory": f"{BASE}/files",
        "files_owner_id": 0,
        "work_directory": f"{BASE}/work",
        "retention": {"days": 14, "weeks": 8, "months": 12},
        "ages": [{"kind": kind, "hours": 30} for kind in ("database", "files", "flows")],
        "textfile_directory": "",
        "scratch_port": 5499,
    }
    (BASE / "backup.json").write_text(json.dumps(config))


def populate(flow: Path, flows: int, runs: int, files: int) -> None:
    """Start PostgreSQL and generate the data."""
    data = f"--pgdata={BASE}/postgresql/site"
    as_postgres(f"{BIN}/initdb", "--no-sync", "--data-checksums", "--auth=trust", "-EUTF8", data)
    options = "--options=-c archive_mode=on -c listen_addresses="
    as_postgres(f"{BIN}/pg_ctl", "start", data, f"--log={BASE}/postgresql/log", options)
    archive = "ALTER SYSTEM SET archive_command = '{}'; SELECT pg_reload_conf();"
    sql("CREATE ROLE langflow LOGIN; CREATE DATABASE langflow OWNER langflow;", "postgres")
    sql(archive.format("true"), "postgres")
    text = json.dumps(json.loads(flow.read_text("utf-8"))["data"], ensure_ascii=False)
    sql(SCHEMA.format(flow=text, flows=flows, runs=runs))
    sql("CHECKPOINT;" + archive.format("pgbackrest --stanza=site archive-push %p"), "postgres")
    for number in range(files):
        file = BASE / f"files/{number // 100}/{number}"
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(os.urandom(1000))
    subprocess.run([*TOOL, "init"], check=True, stdout=subprocess.DEVNULL)
    size = sql("SELECT pg_size_pretty(pg_database_size('langflow'))")
    print(f"{flows} flows of {len(text) // 1000} KB, {runs} runs, {files} files; database {size}")


@functools.cache
def cgroup(controller: str) -> Path:
    """Return this process's cgroup: that of a v1 controller, or of v2 for ""."""
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, names, path = line.split(":", 2)
        if controller in names.split(","):
            # A container sees either the host's tree or only its own branch.
            own = CGROUP / controller / path.lstrip("/")
            return own if own.exists() else CGROUP / controller
    sys.exit(f"no cgroup for {controller or 'v2'}")


def used() -> tuple[float, int]:
    """Return the container's CPU seconds and anonymous memory."""

    def field(file: Path, name: str) -> int:
        return int(dict(map(str.split, file.read_text().splitlines()))[name])

    if (CGROUP / "cgroup.controllers").exists():
        own = cgroup("")
        return field(own / "cpu.stat", "usage_usec") / 1e6, field(own / "memory.stat", "anon")
    cpu = int((cgroup("cpuacct") / "cpuacct.usage").read_text()) / 1e9
    return cpu, field(cgroup("memory") / "memory.stat", "total_rss")


def measure(name: str, *command: str) -> None:
    """Run one command of the backup tool, and print its row of the table."""
    begun, (cpu, idle) = time.monotonic(), used()
    peak = idle
    with subprocess.Popen([*TOOL, *command], stdout=subprocess.DEVNULL) as job:
        while job.poll() is None:
            peak = max(peak, used()[1])
            time.sleep(0.05)
    if job.returncode:
        sys.exit(f"{name}: exit code {job.returncode}")
    seconds, cpu = time.monotonic() - begun, used()[0] - cpu
    print(f"| {name} | {seconds:.0f} s | {cpu:.1f} CPU s | {(peak - idle) >> 20} MiB |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("flow", type=Path)
    for name, default in (("flows", 1000), ("runs", 100_000), ("files", 10_000)):
        parser.add_argument(f"--{name}", type=int, default=default)
    given = parser.parse_args()
    configure()
    try:
        populate(given.flow, given.flows, given.runs, given.files)
        measure("full database backup", "run", "full")
        measure("database restore", "stage")
        shutil.rmtree(BASE / "postgresql/site.restored")
        measure("restore test", "rehearse")
        measure("first backup of flows", "run", "flows")
        measure("first backup of files", "run", "files")
        shutil.rmtree(BASE / "work/files")
        for directory in (BASE / "files").iterdir():
            shutil.rmtree(directory)
        measure("restore of all files", "files")
    finally:
        as_postgres(f"{BIN}/pg_ctl", "stop", "-mimmediate", f"--pgdata={BASE}/postgresql/site")
        shutil.rmtree(BASE)


if __name__ == "__main__":
    main()
