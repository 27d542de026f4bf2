"""Read the kit's own YAML files."""

from pathlib import Path
from typing import Any

import yaml


def read_yaml(path: Path) -> Any:
    """Parse one of the kit's YAML files."""
    # The pure Python loader needs a second for the specs, in every run of a playbook.
    loader = yaml.CSafeLoader if yaml.__with_libyaml__ else yaml.SafeLoader
    return yaml.load(path.read_text("utf-8"), loader)  # noqa: S506 - both loaders are safe
