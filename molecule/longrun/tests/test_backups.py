"""Backups of more data than fits into the job's memory or onto the node's disk."""

from __future__ import annotations

from collections.abc import Callable

On = Callable[..., str]
WORK = "/var/lib/langflow-ha-backup"
CLIENT = "minio-client --config-dir /etc/minio/client"
FLOWS = 800
COPY_STARTER = f"""
INSERT INTO flow
SELECT made.*
FROM (SELECT flow AS f FROM flow WHERE length(data::text) >= 180000 ORDER BY length(data::text) LIMIT 1) starter,
    generate_series(1, {FLOWS}) n,
    jsonb_populate_record(f, jsonb_build_object(
        'id', md5('{{code}}' || n)::uuid, 'name', '{{code}}-' || n, 'endpoint_name', NULL, 'folder_id', NULL,
        'user_id', (SELECT id FROM "user" LIMIT 1)
    )) made
"""


def run_job(on: On, node: str, job: str) -> str:
    """Run a backup through its unit, after any run that a timer began, and return systemd's result."""
    unit = f"langflow-ha-backup-run@{job}.service"
    return on(
        node,
        f'while [ "$(systemctl show --value -p ActiveState {unit})" = activating ]; do sleep 1; done\n'
        f"systemctl start {unit} 2>/dev/null || true; systemctl show --value -p Result {unit}",
    ).strip()


def test_800_flows_of_a_starters_size_are_exported(
    on: On, sql: On, primary: str, code: str
) -> None:
    exported = f'grep -rlF \'"name": "{code}-\' {WORK}/flows | wc -l'
    try:
        sql(primary, COPY_STARTER.format(code=code))
        assert run_job(on, primary, "flows") == "success"
        assert int(on(primary, exported)) == FLOWS
    finally:
        sql(primary, f"DELETE FROM flow WHERE name LIKE '{code}-%'")
        result = run_job(on, primary, "flows")
    assert (result, int(on(primary, exported))) == ("success", 0)


def test_a_bucket_larger_than_the_free_space_is_refused(on: On, primary: str, code: str) -> None:
    copy, upload = f"{WORK}/files", f"app/langflow/files/{code}"
    on(primary, f"mkdir -p {copy}; mount -t tmpfs -o size=20m,mode=700 tmpfs {copy}")
    try:
        on(primary, f"head -c 30M /dev/urandom > /tmp/{code}; {CLIENT} cp -q /tmp/{code} {upload}")
        # A failed unit fires LangflowUnitFailed.
        assert run_job(on, primary, "files") == "exit-code"
        journal = on(primary, "journalctl --sync; journalctl -n 10 -u langflow-ha-backup-run@files")
        assert "not enough disk space for the local copy of LangFlow's files" in journal
        assert on(primary, f"ls -A {copy}").strip() == ""
    finally:
        on(primary, f"umount {copy}; rm -f /tmp/{code}; {CLIENT} rm {upload}", check=False)
        result = run_job(on, primary, "files")
    assert result == "success"
