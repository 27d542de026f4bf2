"""Measure the status page and LangFlow's `check-integrity` on generated data. A benchmark, not a test.

Run it as root on the primary of a throw-away lab that has MinIO and monitoring. It leaves its rows behind, and a larger run adds to them:

    docker exec -i lfha-demo-n1 python3 - --flows 10000 --runs 1000000 --files 100000 < molecule/longrun/measure_lab.py

The flows are copies of a starter flow, and the runs are spread over them and over a day. Every `file` row points to the same object.
"""

from __future__ import annotations

import argparse
import re
import subprocess
import time
import urllib.request
from pathlib import Path

FILL = """
CREATE TEMPORARY TABLE owner AS SELECT id FROM "user" WHERE is_superuser LIMIT 1;
INSERT INTO flow
SELECT made.*
FROM (SELECT flow AS f FROM flow WHERE length(data::text) >= 180000 LIMIT 1) starter, owner,
    generate_series((SELECT count(*) + 1 FROM flow WHERE name LIKE 'measure-%'), {flows}) n,
    jsonb_populate_record(f, jsonb_build_object(
        'id', md5(n::text)::uuid, 'name', 'measure-' || n, 'endpoint_name', NULL, 'folder_id', NULL, 'user_id', owner.id
    )) made;
INSERT INTO trace (id, name, status, start_time, end_time, total_latency_ms, total_tokens, flow_id)
SELECT gen_random_uuid(), 'measure', 'ok', at, at, n % 977, 0, md5((n % {flows} + 1)::text)::uuid
FROM generate_series((SELECT count(*) + 1 FROM trace), {runs}) n, LATERAL (SELECT now() - make_interval(secs => n % 86400)) t (at);
INSERT INTO file (id, user_id, name, path, size, created_at, updated_at)
SELECT gen_random_uuid(), id, 'measure-' || n, id || '/measure.txt', 1, now(), now()
FROM owner, generate_series((SELECT count(*) + 1 FROM file), {files}) n;
VACUUM ANALYZE flow, trace, file;
SELECT id FROM owner;
"""
LOADS = 20
PAGE_UNITS = ("langflow-ha-page", "langflow-ha-report")


def output(*command: str, text: str = "") -> str:
    return subprocess.run(
        command, input=text, cwd="/", text=True, stdout=subprocess.PIPE, check=True
    ).stdout.strip()


def used(pid: str) -> tuple[float, int]:
    """Return the CPU seconds of a process with its ended children, and its anonymous MiB."""
    ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]
    memory = Path(f"/proc/{pid}/status").read_text().split("RssAnon:")[1].split()[0]
    return sum(map(int, ticks)) / 100, int(memory) >> 10


def status_page() -> None:
    (listener,) = set(re.findall(r"(\d+\.[\d.]+:7954)", output("ss", "-Htln")))

    def load() -> tuple[float, int]:
        # Longer than the page's cache lasts.
        time.sleep(3)
        urllib.request.urlopen(f"http://{listener}/ha/").read()
        each = [used(output("systemctl", "show", "-P", "MainPID", unit)) for unit in PAGE_UNITS]
        return sum(cpu for cpu, _ in each), sum(memory for _, memory in each)

    samples = [load() for _ in range(LOADS + 1)]
    cpu = (samples[-1][0] - samples[0][0]) / LOADS
    print(f"| one load of the status page | {cpu:.2f} CPU s | {max(m for _, m in samples)} MiB |")


def integrity() -> None:
    command = ("/usr/local/lib/langflow-ha/langflow-admin", "--low-priority", "check-integrity")
    cpu, peak = 0.0, 0
    with subprocess.Popen(command, stdin=subprocess.DEVNULL) as job:
        while job.poll() is None:
            time.sleep(0.5)
            try:
                cpu, memory = used(output("pgrep", "-u", "langflow", "-of", "check-integrity"))
            except (OSError, IndexError, subprocess.CalledProcessError):
                continue
            peak = max(peak, memory)
    print(f"| check-integrity, exit code {job.returncode} | {cpu:.0f} CPU s | {peak} MiB |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name, default in (("flows", 1000), ("runs", 100_000), ("files", 10_000)):
        parser.add_argument(f"--{name}", type=int, default=default)
    psql = ("runuser", "-u", "postgres", "--", "psql", "-XqAt", "--set=ON_ERROR_STOP=1", "langflow")
    owner = output(*psql, text=FILL.format(**vars(parser.parse_args())))
    client = ("minio-client", "--config-dir", "/etc/minio/client")
    output(*client, "pipe", f"app/langflow/files/{owner}/measure.txt", text="x")
    status_page()
    integrity()


if __name__ == "__main__":
    main()
