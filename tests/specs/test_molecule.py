"""Every scenario finds its tests, because molecule reports success for a scenario without any."""

from __future__ import annotations

from pathlib import Path
from string import Template

import yaml
from langflow_ha import ROOT

SCENARIOS = sorted(file.parent for file in (ROOT / "molecule").glob("*/molecule.yml"))
BASE = yaml.safe_load((ROOT / ".config/molecule/config.yml").read_text("utf-8"))


def test_every_scenario_has_tests_and_a_verify_step() -> None:
    assert SCENARIOS
    shared = BASE["verifier"]["directory"]
    for scenario in SCENARIOS:
        own = yaml.safe_load((scenario / "molecule.yml").read_text("utf-8"))
        configured = own.get("verifier", {}).get("directory", shared)
        directory = scenario / Template(configured).substitute(MOLECULE_PROJECT_DIRECTORY=ROOT)
        assert list(Path(directory).rglob("test_*.py")), (
            f"{scenario.name} has no tests in {directory}"
        )
        assert "verify" in own["scenario"]["test_sequence"], scenario.name
