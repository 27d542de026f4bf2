"""A wheel works without a checkout and leaves site-packages alone.

Its environment links only the declared dependencies from the one that runs the tests, so no network is needed.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tarfile
import tomllib
import zipfile
from dataclasses import dataclass
from importlib import metadata
from pathlib import Path

import pytest
from langflow_ha import ROOT
from packaging.requirements import Requirement

pytestmark = pytest.mark.playbooks

WIRING = """
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar
from ansible.vars.manager import VariableManager
from langflow_ha import DATA

init_plugin_loader()
loader = DataLoader()
loader.set_basedir("playbooks")
hosts = InventoryManager(loader, sources=["n1,"])
found = VariableManager(loader, hosts).get_vars(host=hosts.get_host("n1"))
render = Templar(loader, found).template
print(DATA / ".artefacts", render(found["__artefacts"]), sep="\\n")
for name in ("overload_environment", "drill_schedule_environment"):
    print(render(found[name])["LANGFLOW_HA_DATA"] + "/.artefacts")
"""


@dataclass
class Installed:
    home: Path
    wheel: Path
    kit: Path

    def run(self, *command: str | Path, cwd: Path | None = None, **more: str) -> str:
        environment = {
            "HOME": str(self.home),
            "PATH": f"{self.home}/venv/bin:{os.defpath}",
            "LC_ALL": "C.UTF-8",
        }
        done = subprocess.run(
            command,
            cwd=cwd or self.home,
            env=environment | more,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def files(self) -> dict[Path, int]:
        found = (path for path in self.kit.rglob("*") if "__pycache__" not in path.parts)
        return {path: path.stat().st_mtime_ns if path.is_file() else 0 for path in found}


def link_dependencies(requirements: list[str], packages: Path, extras: set[str]) -> None:
    for wanted in map(Requirement, requirements):
        if wanted.marker and not any(wanted.marker.evaluate({"extra": e}) for e in extras | {""}):
            continue
        found = metadata.distribution(wanted.name)
        record = found.read_text("RECORD") or ""
        for top in set(re.findall(r"^\w[^/,]*", record, re.MULTILINE)) - {"__pycache__"}:
            if not (packages / top).exists():
                (packages / top).symlink_to(str(found.locate_file(top)))
        link_dependencies(found.requires or [], packages, wanted.extras)


def build(source: Path, target: str, into: Path) -> Path:
    command = [sys.executable, "-m", "hatchling", "build", "-t", target, "-d", into]
    subprocess.run(command, cwd=source, check=True)
    (built,) = into.iterdir()
    return built


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Installed:
    home = tmp_path_factory.mktemp("home")
    wheel = build(ROOT, "wheel", home / "dist")
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", home / "venv"], check=True)
    install = ["pip", "install", "--quiet", "--offline", "--no-cache", "--no-deps", "--python"]
    subprocess.run([sys.executable, "-m", "uv", *install, home / "venv", wheel], check=True)
    (packages,) = home.glob("venv/lib/*/site-packages")
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    link_dependencies(project["dependencies"], packages, set())
    return Installed(home, wheel, packages / "langflow_ha_kit")


def test_a_site_is_prepared_and_checked_without_a_checkout(installed: Installed) -> None:
    before, site = installed.files(), installed.home / "my site"
    # The help imports every sub-command.
    assert "secrets" in installed.run("langflow-ha", "--help")
    installed.run("langflow-ha", "init", site)
    for file in (site / "inventory").rglob("*.yml"):
        file.write_text(file.read_text().replace("CHANGE_ME  # e.g. ", ""))
    installed.run("langflow-ha", "secrets", "init", "--create-vault-password-file", cwd=site)
    assert (installed.home / ".my-site.pass").is_file()
    playbook = ("python", "-m", "ansible", "playbook")
    installed.run(*playbook, "playbooks/site.yml", "--syntax-check", cwd=site)
    # It imports preflight_inventory.yml and calls `langflow-ha` from a task.
    key = installed.home / "key"
    key.touch()
    # With an inventory, the command needs the vault password file that ansible.cfg names.
    given = json.dumps({"bundle_key": str(key), "bundle_inventory": str(site / "inventory")})
    output = installed.run(*playbook, "playbooks/bundle.yml", "--check", "-e", given, cwd=site)
    assert f"{installed.home}/.local/share/langflow-ha/.artefacts/archives/" in output
    assert installed.files() == before


@pytest.mark.parametrize(
    ("chosen", "expected"),
    [("", ".local/share/langflow-ha"), ("/srv/a b", "/srv/a b"), ("~/x", "x"), ("x", "x")],
)
def test_commands_playbooks_and_units_agree_on_the_data_directory(
    installed: Installed, chosen: str, expected: str, tmp_path: Path
) -> None:
    (tmp_path / "playbooks").symlink_to(installed.kit / "playbooks")
    output = installed.run("python", "-c", WIRING, cwd=tmp_path, LANGFLOW_HA_DATA=chosen)
    assert output.splitlines() == [str(installed.home / expected / ".artefacts")] * 4


def test_the_kit_in_an_offline_archive_builds_the_same_wheel(
    installed: Installed, tmp_path: Path
) -> None:
    (module,) = installed.kit.glob("scripts/**/bundle/archive.py")
    name = ".".join(module.relative_to(installed.kit / "scripts").with_suffix("").parts)
    tar = tmp_path / "out/kit.tar"
    installed.run("python", "-c", f"from {name} import Path, kit; kit(Path({str(tar)!r}))")
    with tarfile.open(tar) as archive:
        assert archive.getmember("scripts/bootstrap").mode & 0o100
    subprocess.run(["tar", "-xf", tar, "-C", tar.parent], check=True)

    def checksums(wheel: Path) -> dict[str, int]:
        with zipfile.ZipFile(wheel) as files:
            return {f.filename: f.CRC for f in files.infolist() if "dist-info" not in f.filename}

    assert checksums(build(tar.parent, "wheel", tmp_path / "dist")) == checksums(installed.wheel)
