"""The kit's part of a rig node: the patches, the daemon's code and the role's environment, of any commit."""

from __future__ import annotations

import io
import runpy
import shutil
import subprocess
import tarfile
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import filter_loader, init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.collection_loader import AnsibleCollectionConfig

from langflow_ha import ROOT
from langflow_ha.inside import archive

STOCK = "stock"


@dataclass(frozen=True)
class Kit:
    """`root` is a checkout, and `startup` the directory that LangFlow gets as PYTHONPATH."""

    root: Path
    startup: Path
    patched: bool = True

    @classmethod
    def chosen(cls, directory: Path, name: str, without: Collection[str] = ()) -> Kit:
        """`name` is empty for the checkout, STOCK, or a released commit."""
        if name == STOCK:
            return cls.stock(directory)
        return cls.released(directory, name) if name else cls.current(directory, without)

    @classmethod
    def current(cls, directory: Path, without: Collection[str] = ()) -> Kit:
        directory.mkdir(parents=True)
        (directory / archive.NAME).write_bytes(archive.pack(without=without))
        shutil.copy(archive.PACKAGE / "sitecustomize.py", directory)
        return cls(ROOT, directory)

    @classmethod
    def stock(cls, directory: Path) -> Kit:
        """The role's environment without any patch."""
        return cls(ROOT, directory, patched=False)

    @classmethod
    def released(cls, directory: Path, commit: str) -> Kit:
        """Needs the checkout's history. The release packs its patches with its own code."""
        command = ["git", "-C", str(ROOT), "archive", commit, "roles/langflow", "scripts"]
        with tarfile.open(fileobj=io.BytesIO(subprocess.check_output(command))) as files:
            files.extractall(directory)  # noqa: S202 - the checkout's own files
        (hook,) = directory.glob("scripts/langflow_ha/*/sitecustomize.py")
        packer = runpy.run_path(str(hook.with_name("archive.py")))
        startup = directory / "startup"
        startup.mkdir()
        (startup / packer["NAME"]).write_bytes(packer["pack"]())
        shutil.copy(hook, startup)
        return cls(directory, startup)


def rendered(file: str, root: Path = ROOT, **settings: object) -> str:
    """Render a template of the role langflow with Ansible. Required variables default to "x"."""
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    filter_loader.add_directory(str(ROOT / "plugins/filter"))
    role, loader = root / "roles/langflow", DataLoader()
    spec = yaml.safe_load((role / "meta/argument_specs.yml").read_text())["argument_specs"]
    values: dict[str, object] = {
        name: "x" for name, option in spec["main"]["options"].items() if option.get("required")
    }
    for part in ("defaults", "vars"):
        values |= loader.load_from_file(str(role / part / "main.yml"), trusted_as_template=True)
    values |= {"ansible_managed": "managed", "inventory_hostname": "n1", **settings}
    template = trust_as_template((role / "templates" / file).read_text())
    return str(Templar(loader, values).template(template, escape_backslashes=False))


def environment(root: Path = ROOT, **settings: object) -> dict[str, str]:
    """Return LangFlow's environment as a shell reads it, which quotes as systemd does."""
    text = rendered("langflow.env.j2", root, **settings)
    printed = subprocess.check_output(["sh", "-a"], input=f"{text}env -0".encode(), env={})
    return dict(entry.split("=", 1) for entry in printed.decode().split("\0") if entry)
