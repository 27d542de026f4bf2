"""What each release stored opens in this one. make_sample.py wrote the samples with the releases' own code.

Formats 1 to 4 are those of releases 0.1.0 to 0.4.0. The other stored data has tests beside its migration:
tests/inside/queue/test_schema.py (databases), tests/inside/test_shared_storage.py (workspaces) and
tests/node/site_guard/test_stored_state.py (two sites).
"""

import gzip
import json
import shutil
from dataclasses import asdict
from pathlib import Path
from types import SimpleNamespace

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.bundle import opener
from langflow_ha.controller.secrets.init import init_secrets, paths
from langflow_ha.controller.secrets.vault import Vault
from langflow_ha.drills.record import Journal, summarise
from langflow_ha.node.backup.snapshots import Snapshots
from langflow_ha.node.health_agent import canary
from langflow_ha.node.lib.drills import last_runs

from tests.support.playbooks import run_playbook

SAMPLES = sorted(Path(__file__).with_name("samples").iterdir())


@pytest.fixture(params=SAMPLES, ids=lambda path: path.name)
def sample(request, tmp_path):
    return shutil.copytree(request.param, tmp_path / "sample")


def test_the_inventory_passes_preflight_and_its_vault_keeps_every_secret(sample):
    inventory, password = sample / "inventory", sample / "vault-password"
    password.chmod(0o600)
    playbook = ROOT / "playbooks/preflight_inventory.yml"
    done = run_playbook("-i", inventory, "--vault-password-file", password, playbook)
    assert done.returncode == 0, done.stdout + done.stderr
    vault_file, authority = paths(inventory)
    vault = Vault(vault_file, password)
    secrets, certificate = vault.read(), authority.read_text()
    init_secrets(inventory, password, "langflow")
    assert len(secrets) > 10 and vault.read().items() >= secrets.items()
    assert authority.read_text() == certificate


def within(stored, read):
    """Tell whether everything that was stored was read. A later release may add keys."""
    if isinstance(stored, dict):
        return all(key in read and within(value, read[key]) for key, value in stored.items())
    if isinstance(stored, list):
        return len(stored) == len(read) and all(map(within, stored, read))
    return stored == read


def test_a_drill_record_is_read_whole(sample):
    journal = Journal(sample)
    (record,) = journal.read()
    assert within(json.loads(journal.file.read_text()), asdict(record))
    (summary,) = summarise([record])
    assert (summary.outcome, summary.maximum, summary.failed_requests) == ("passed", 1.25, 3)


def test_a_node_keeps_its_canary_share_and_its_drill_results(sample):
    assert canary.weight(sample / "canary") == 22
    (run,) = last_runs(sample)
    assert (run["drill"], run["success"], run["measured"]) == ("vip-power", 1, 1.25)


def test_the_backups_are_listed_with_their_files(sample):
    def restic(command, each_line, **_):
        out = (sample / f"restic-{command[2]}.json").read_text("utf-8")
        for line in out.splitlines() if each_line else ():
            each_line(line)
        return SimpleNamespace(code=0, out=out)

    config = SimpleNamespace(target_store=None, target_directory="", passphrase_file="")
    config.work, config.tenant = sample, ""
    snapshots = Snapshots(config, restic)
    assert [(backup.kind, backup.type, backup.size) for backup in snapshots.saved()] == [
        *(("files", "", 5), ("files", "replaced", 5), ("flows", "", 5), ("config", "", 5))
    ]
    assert list(snapshots.listing("latest", Path("/tmp/langflow-sample"))) == ["user/Grüße.txt"]


def test_an_offline_archive_is_verified_and_opened(sample):
    archive, into = sample / "archive.tar", sample / "opened"
    archive.write_bytes(gzip.decompress((sample / "archive.tar.gz").read_bytes()))
    opener.unpack(archive, sample / "signer.pub", into, opener.Machine("x86_64", "cp313"), print)
    assert (into / "README.md").read_text() == "text"
    assert (into / ".artefacts/minio").read_text() == "program"
