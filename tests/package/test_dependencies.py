"""The package's dependencies are those that the tests run with."""

from __future__ import annotations

import re
import tomllib

from langflow_ha import ROOT
from packaging.requirements import Requirement
from packaging.version import Version


def test_each_range_starts_at_the_locked_version_and_has_an_upper_bound() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    lock = (ROOT / "requirements/controller.txt").read_text()
    locked = dict(re.findall(r"^([\w-]+)==(\S+)", lock, re.MULTILINE))
    for text in project["dependencies"] + project["optional-dependencies"]["browser"]:
        requirement = Requirement(text)
        (bound,) = requirement.specifier
        assert bound.operator in ("~=", "=="), text
        assert Version(bound.version) == Version(locked[requirement.name]), text
