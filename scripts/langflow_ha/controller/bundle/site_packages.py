"""A site's own Python packages: the inventory's settings, and whether the site's lock still matches them."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit

from packaging.requirements import InvalidRequirement, Requirement
from packaging.utils import InvalidWheelFilename, parse_wheel_filename

from langflow_ha.controller.bundle import artefacts
from langflow_ha.controller.filters.values import as_list

REQUIREMENTS = "langflow_extra_requirements"
INDEXES = "langflow_extra_indexes"
INPUT = "# input: "
"""Starts the lines of a site's lock that record what it was made from."""
STOCK = "-stock"
"""Ends the stem of a site's lock of stock LangFlow. roles/langflow/vars/main.yml builds the same name."""
LOOPBACK = ("localhost", "127.0.0.1", "::1")


@dataclass(frozen=True)
class Index:
    """A private package index."""

    url: str
    username: str = field(default="", repr=False)
    password: str = field(default="", repr=False)

    def login_url(self) -> str:
        """Return the URL with the credentials in it, the only form in which pip takes them."""
        if not self.username:
            return self.url
        login = f"{quote(self.username, safe='')}:{quote(self.password, safe='')}"
        return self.url.replace("://", f"://{login}@", 1)


@dataclass(frozen=True)
class SitePackages:
    """What a site installs in addition to stock LangFlow, if anything. Its locks are in `directory`."""

    directory: Path
    requirements: tuple[str, ...] = ()
    wheels: tuple[Path, ...] = ()
    indexes: tuple[Index, ...] = ()

    @property
    def has_packages(self) -> bool:
        return bool(self.requirements or self.wheels)

    @property
    def has_locks(self) -> bool:
        """Tell whether the site needs other locks than the kit's."""
        return self.has_packages or bool(self.stock_locks())

    def stock_locks(self) -> list[Path]:
        """Return the locks of the releases that the site has locked itself."""
        return list(self.directory.glob(f"requirements-*-cp*{STOCK}.txt"))

    def stock_lock(self, kit_lock: Path) -> Path:
        """Return the path of the lock that replaces one of the kit's."""
        return self.directory / f"{kit_lock.stem}{STOCK}.txt"

    def packages_lock(self, stock_lock: Path) -> Path:
        """Return the path of the lock that adds the site's packages to a lock of stock LangFlow."""
        return self.directory / f"{stock_lock.stem.removesuffix(STOCK)}.txt"

    def inputs(self, kit_lock: Path) -> list[str]:
        """Return the inputs of a lock. Indexes are omitted, because the hashes decide what is installed."""
        name = kit_lock.name if kit_lock.stem.endswith(STOCK) else "the kit's lock"
        return [
            f"{name} (sha256 {artefacts.sha256(kit_lock)})",
            *sorted(self.requirements),
            *sorted(f"{wheel.name} (sha256 {artefacts.sha256(wheel)})" for wheel in self.wheels),
        ]

    def check_lock(self, kit_lock: Path, version: str) -> Path:
        """Return the site's counterpart of a kit's lock; ValueError when it is missing or stale."""
        file = self.packages_lock(kit_lock)
        fix = f"run `langflow-ha bundle lock -i {self.directory} --version {version}`"
        if not file.is_file():
            raise ValueError(f"{REQUIREMENTS} is set, but the lock {file} is missing: {fix}")
        lines = file.read_text("utf-8").splitlines()
        locked = {line.removeprefix(INPUT) for line in lines if line.startswith(INPUT)}
        expected = set(self.inputs(kit_lock))
        if locked != expected:
            changes = [f"it lacks {name}" for name in sorted(expected - locked)]
            changes += [f"it was made with {name}" for name in sorted(locked - expected)]
            raise ValueError(f"the lock {file} is stale ({'; '.join(changes)}): {fix}")
        return file

    def uv_environment(self) -> dict[str, str]:
        """Return the variables that give uv the indexes; argv would show the credentials."""
        if not self.indexes:
            return {}
        named = [f"site{number}={index.url}" for number, index in enumerate(self.indexes)]
        found = {"UV_INDEX": " ".join([*named, *os.environ.get("UV_INDEX", "").split()])}
        for number, index in enumerate(self.indexes):
            if index.username:
                found[f"UV_INDEX_SITE{number}_USERNAME"] = index.username
                found[f"UV_INDEX_SITE{number}_PASSWORD"] = index.password
        return found

    def pip_environment(self) -> dict[str, str]:
        """Return the variables that give the indexes to pip, which downloads a bundle's wheels."""
        if not self.indexes:
            return {}
        urls = [index.login_url() for index in self.indexes]
        return {
            "PIP_EXTRA_INDEX_URL": " ".join(
                urls + os.environ.get("PIP_EXTRA_INDEX_URL", "").split()
            )
        }

    def redact(self, text: str) -> str:
        """Return a tool's output without the indexes' passwords."""
        for password in filter(None, (index.password for index in self.indexes)):
            text = text.replace(quote(password, safe=""), "****").replace(password, "****")
        return text


def _wheel(entry: str, directory: Path) -> Path:
    file = (directory / Path(entry).expanduser()).absolute()
    try:
        parse_wheel_filename(file.name)
    except InvalidWheelFilename as error:
        raise ValueError(
            f"{REQUIREMENTS} has {entry!r}: keep the wheel's original name, such as acme-1.0-py3-none-any.whl"
        ) from error
    if not file.is_file():
        raise ValueError(
            f"{REQUIREMENTS} has {entry!r}, but {file} does not exist: give an absolute path, or one relative to the inventory"
        )
    return file


def _requirement(entry: str) -> str:
    try:
        requirement = Requirement(entry)
    except InvalidRequirement:
        requirement = None
    if requirement is None or requirement.url:
        raise ValueError(
            f"{REQUIREMENTS} has {entry!r}: write a name with optional extras and versions, "
            "such as 'docling>=2', or the path of a .whl file"
        )
    return str(requirement)


def _index(position: int, entry: Any) -> Index:
    # Errors give the position instead of the value, which may hold a password.
    name = f"{INDEXES}, entry {position}"
    if not isinstance(entry, Mapping) or not {"url"} <= set(entry) <= {
        "url",
        "username",
        "password",
    }:
        raise ValueError(f"{name}: give the key url, and optionally username and password")
    index = Index(**{str(key): str(value) for key, value in entry.items()})
    parts = urlsplit(index.url)
    if "@" in parts.netloc:
        raise ValueError(f"{name}: move the credentials from url to username and password")
    secure = parts.scheme == "https" or (parts.scheme == "http" and parts.hostname in LOOPBACK)
    if not secure or not parts.hostname or re.search(r"\s", index.url):
        raise ValueError(f"{name}: write url like https://packages.example.org/simple")
    if bool(index.username) != bool(index.password):
        raise ValueError(f"{name}: give both username and password, or neither")
    return index


def parse(directory: Path, requirements: Any, indexes: Any = ()) -> SitePackages:
    """Return a site's packages from its two settings; ValueError for a bad value."""
    if isinstance(requirements, str):
        requirements = as_list(requirements)
    for name, value in ((REQUIREMENTS, requirements), (INDEXES, indexes)):
        if not isinstance(value, list | tuple):
            raise ValueError(f"{name} is not a list: write one entry per line, each after a dash")
    entries = list(dict.fromkeys(str(entry).strip() for entry in requirements))
    if any("://" in entry for entry in entries):
        raise ValueError(
            f"{REQUIREMENTS} has a URL: download the wheel and give its path, or add its index to {INDEXES}"
        )
    if not entries:
        return SitePackages(directory)
    return SitePackages(
        directory,
        tuple(_requirement(entry) for entry in entries if not entry.endswith(".whl")),
        tuple(_wheel(entry, directory) for entry in entries if entry.endswith(".whl")),
        tuple(_index(position, entry) for position, entry in enumerate(indexes, 1)),
    )
