"""The site loses all its disks and files, and is restored from the backup. This runs last, because other tests need the site."""

from __future__ import annotations

import os
import subprocess
import time

import httpx
from lab_user import log_in
from langflow_ha import ROOT
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab.model import Lab

from ..lib import store


def play(lab: Lab, name: str, *options: str) -> tuple[int, str]:
    """Run a playbook as an operator does, and print its duration."""
    begun = time.monotonic()
    done = subprocess.run(
        ["ansible-playbook", f"--inventory={lab.inventory}", f"playbooks/{name}", *options],
        cwd=ROOT,
        env=os.environ | {"ANSIBLE_VAULT_PASSWORD_FILE": str(lab.vault_password_file.resolve())},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    print(f"{name} {' '.join(options)}: {time.monotonic() - begun:.0f} s")
    # Ansible wraps messages.
    return done.returncode, " ".join(done.stdout.split())


def await_the_timers(node: str) -> None:
    """Wait until the target has the uploads and rows of now, without starting a job."""

    def output(*command: str) -> str:
        code, text = Engine().execute(node, *command)
        assert code == 0, text
        return text.strip()

    def sql(query: str) -> str:
        return output("runuser", "-u", "postgres", "--", "psql", "-XAtc", query).split()[-1]

    def passes() -> set[str]:
        """Return the end of the last pass, unless one is running."""
        show = ("systemctl", "show", "--value", "langflow-ha-backup-run@uploads.service", "-p")
        return {output(*show, "ExecMainExitTimestampMonotonic")} - {"0"}

    segment = sql("SELECT pg_walfile_name(pg_current_wal_lsn())")
    archived = f"SELECT left(last_archived_wal, 24) >= '{segment}' FROM pg_stat_archiver"
    deadline, ended = time.monotonic() + 300, set()
    # The first may have ended already, and the second may have begun.
    while len(ended := ended | passes()) < 3 or sql(archived) != "t":
        assert time.monotonic() < deadline, "the last uploads were not saved within five minutes"
        time.sleep(2)


def test_everything_comes_back_onto_an_empty_site(lab: Lab, user: httpx.Client) -> None:
    """The old password works, but no old login: the lost database knew which ones had ended."""

    def upload(name: str, content: bytes) -> str:
        return str(user.post("/api/v2/files", files={"file": (name, content)}).json()["id"])

    content = os.urandom(20_000_000)
    file, draft = upload("dear.bin", content), upload("draft.txt", b"draft")
    flow = user.post("/api/v1/flows/", json={"name": "dear", "data": {"nodes": [], "edges": []}})
    node = lab.nodes[0].container
    for job in ("full", "files"):
        unit = f"langflow-ha-backup-run@{job}.service"
        assert Engine().execute(node, "systemctl", "start", unit)[0] == 0

    # No daily backup has these: a new file, and one that takes the name of a deleted one.
    assert user.delete(f"/api/v2/files/{draft}").is_success
    recent = {
        upload(name, text): text for name, text in (("new.txt", b"new"), ("draft.txt", b"final"))
    }
    await_the_timers(node)

    names = [node.name for node in lab.nodes]
    subprocess.run(["langflow-ha", "lab", "replace", "--name", lab.name, *names], check=True)
    # Only the backup has the files now, as after the loss of the kit's own MinIO.
    assert "new.txt" in store.run(lab, "find", "/store/files/langflow")
    store.run(lab, "sh", "-c", "rm -rf /store/files/langflow/* /store/versions/langflow/*")
    code, said = play(lab, "site.yml")
    # The new site must neither adopt nor overwrite the lost site's backups.
    refusal = "another database cluster. To bring that one back, run playbooks/restore.yml"
    assert code != 0 and refusal in said, said[-4000:]
    everything = ("--extra-vars=restore_what=all", f"--extra-vars=restore_confirm={lab.name}")
    code, said = play(lab, "restore.yml", *everything)
    assert code == 0, said[-4000:]
    assert "No file is missing" in said or "Missing files" in said, said[-4000:]
    assert not any(name in said for name in ("dear.bin", "new.txt", "draft.txt")), said[-4000:]
    code, said = play(lab, "site.yml")
    assert code == 0, said[-4000:]

    assert user.get("/api/v1/users/whoami").status_code == 401
    log_in(lab, user)
    assert user.get(f"/api/v1/flows/{flow.json()['id']}").json()["name"] == "dear"
    assert user.get(f"/api/v2/files/{file}").content == content
    assert {id_: user.get(f"/api/v2/files/{id_}").content for id_ in recent} == recent
