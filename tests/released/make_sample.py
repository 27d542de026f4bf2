"""Let a release's own code write a sample of what a site stores. Needs restic 0.17 or later.

PYTHONPATH=RELEASE/scripts python tests/released/make_sample.py tests/released/samples/FORMAT
"""

from __future__ import annotations

import gzip
import io
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from datetime import UTC, datetime
from importlib import import_module
from pathlib import Path
from types import ModuleType, SimpleNamespace

from langflow_ha import ROOT

FILES = Path("/tmp/langflow-sample")
"""Snapshots record the absolute path."""


def module(*names: str) -> ModuleType:
    """Import the first of the names that this release has."""
    found = (n for n in names if (ROOT / f"scripts/langflow_ha/{n.replace('.', '/')}.py").exists())
    return import_module(f"langflow_ha.{next(found)}")


def drills(name: str) -> ModuleType:
    return module(f"drills.{name}", f"controller.drill.{name}", f"drill.{name.split('.')[-1]}")


def inventory(into: Path) -> None:
    shutil.copytree(ROOT / "inventories/standard", into / "inventory")
    for path in (into / "inventory").rglob("*.yml"):
        path.write_text(re.sub(r"CHANGE_ME +# e\.g\. (\S+)", r"\1", path.read_text()))
    password = into / "vault-password"
    password.write_text("a sample that protects nothing\n")
    password.chmod(0o600)
    secrets = module("controller.secrets.init", "secrets.init")
    secrets.init_secrets(into / "inventory", password, "langflow")


def drill_records(into: Path) -> None:
    model, journal = drills("model"), drills("record").Journal(into)
    record = drills("series").TimedRecord(
        *("vip-power", "The VIP's owner loses power", 1, "langflow", 1.8e9, model.Outcome.PASSED),
        targets=("n1",),
        measured=1.25,
        budget_kind="gap",
        limit=3.0,
        safe=True,
        within_budget=True,
        acknowledged=40,
        classes={"read": model.ClassStats(200, 3, 1.25, 8.0, 90.0, {"timeout": 3})},
        checks=(model.Check("one owner", True),),
        owners=((0.0, ("n1",)), (1.1, ("n2",))),
    )
    journal.add(record)
    drills("report.publish").write_metrics(journal, "langflow", into)


def canary(into: Path) -> None:
    module("node.health_agent.canary", "health.canary").put(into / "canary", 22)


def backup(into: Path, work: Path) -> None:
    """Keep restic's listings of the repository, because the tests have no restic."""
    snapshots = module("node.backup.snapshots", "keeper.snapshots")
    shell = module("node.backup.shell", "keeper.shell")
    config = SimpleNamespace(target_store=None, target_directory=work, work=work, tenant="")
    config.site, config.passphrase_file = "langflow", str(into / "vault-password")

    def run(argv: list[str], **options: object) -> object:
        return shell.run([shutil.which(argv[0]), *argv[1:]], **options)

    (FILES / "user").mkdir(parents=True)
    (FILES / "user/Grüße.txt").write_text("hello")
    repository = snapshots.Snapshots(config, run)
    repository.ensure(create=True)
    for kind, *tags in (["files"], ["files", snapshots.REPLACED], ["flows"], ["config"]):
        repository.save(snapshots.Kind(kind), FILES, *tags)
    shutil.rmtree(FILES)
    (into / "restic-snapshots.json").write_text(repository.demand("", "snapshots", "--json"))
    (into / "restic-ls.json").write_text(repository.demand("", "ls", "--json", "latest"))


def offline_archive(into: Path, work: Path) -> None:
    archive = module("controller.bundle.archive", "bundle.archive")
    tree, key = work / "tree", work / "key"
    for part in ("artefacts", "kit"):
        (tree / part).mkdir(parents=True)
    (tree / "artefacts/minio").write_text("program")
    with tarfile.open(tree / "kit/kit.tar", "w") as kit:
        member = tarfile.TarInfo("README.md")
        member.size = 4
        kit.addfile(member, io.BytesIO(b"text"))
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", key], check=True)
    plan = archive.Plan("langflow-ha", ("debian13",), ("debian13",), ("cluster", "minio"), ())
    archive.pack(tree, archive.manifest(plan, tree, {}, datetime.now(UTC)), key, work / "a.tar")
    (into / "archive.tar.gz").write_bytes(gzip.compress((work / "a.tar").read_bytes()))
    shutil.copy(work / "key.pub", into / "signer.pub")


if __name__ == "__main__":
    sample = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as directory:
        inventory(sample)
        drill_records(sample)
        canary(sample)
        backup(sample, Path(directory))
        offline_archive(sample, Path(directory))
