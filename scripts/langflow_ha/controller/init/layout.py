"""The contents of a new site directory, derived from the kit's own files. Writes nothing."""

from __future__ import annotations

import configparser
import re
from enum import StrEnum
from pathlib import Path

KIT = "kit"
"""Link to the kit: the only entry of a site directory that differs between controllers."""
CONFIG = "ansible.cfg"
INVENTORY = "inventory"
PEER_INVENTORY = "inventory-south"
LINKED = ("playbooks", "docs")
"""Linked, so that the paths in the manual and in messages work in a site directory too."""

_KIT_PATH = re.compile(r"^((?:roles_path|\w+_plugins) *= *)", re.MULTILINE)
_SITE_KEYS = ("inventory", "vault_password_file")


class Shape(StrEnum):
    """An example inventory."""

    STANDARD = "standard"
    MINIMAL = "minimal"
    SCALE = "scale"
    MULTISITE = "multisite"
    EXTERNAL = "external"


def site_name(directory: Path) -> str:
    """Return a valid `site_name` that resembles the directory's name."""
    words = re.sub(r"[^a-z0-9]+", "-", directory.name.lower())
    return words.lstrip("-0123456789")[:31].rstrip("-") or "langflow"


def config(kit_config: str, name: str) -> str:
    """Return the kit's ansible.cfg with its paths below the link, and with the site's inventory and vault password file."""
    own = f"inventory = {INVENTORY}\nvault_password_file = ~/.{name}.pass\n"
    text = _KIT_PATH.sub(rf"\1{KIT}/", kit_config).replace("[defaults]\n", f"[defaults]\n{own}", 1)
    return f"# Written from {KIT}/{CONFIG}. `langflow-ha init .` lists the settings that differ from it.\n{text}"


def settings(text: str) -> dict[tuple[str, str], str]:
    """Return the values of an ansible.cfg by section and key; raises configparser.Error."""
    parser = configparser.ConfigParser(inline_comment_prefixes=(";",), interpolation=None)
    parser.read_string(text, CONFIG)
    return {(name, key): value for name in parser.sections() for key, value in parser[name].items()}


def differences(present: str, wanted: str) -> list[str]:
    """Return the settings of the kit that a site's ansible.cfg lacks or has changed."""
    found = settings(present)
    return [
        f"[{section}] {key} = {value}"
        for (section, key), value in settings(wanted).items()
        if key not in _SITE_KEYS and found.get((section, key)) != value
    ]


def _example(kit: Path, name: str, setting: str, value: str) -> dict[Path, str]:
    """Return the files of an example inventory by relative path, with one setting replaced."""
    files = {}
    # Not every file: in a checkout, the example may have been given a vault.
    for file in (Path("hosts.yml"), Path("group_vars/all/main.yml")):
        text = (kit / "inventories" / name / file).read_text("utf-8")
        text = text.replace(f" -i inventories/{name}", "")
        files[file] = re.sub(rf"(?m)^{setting}: .*$", f"{setting}: {value}", text)
    return files


def inventories(kit: Path, shape: Shape, name: str) -> dict[str, dict[Path, str]]:
    """Return the files of each inventory directory of a shape, adapted to the site."""
    if shape is not Shape.MULTISITE:
        return {INVENTORY: _example(kit, shape, "site_name", name)}
    return {
        INVENTORY: _example(kit, f"{shape}/north", "peer_inventory", f"../{PEER_INVENTORY}"),
        PEER_INVENTORY: _example(kit, f"{shape}/south", "peer_inventory", f"../{INVENTORY}"),
    }
