"""The role's scripts for nodes as modules, and parts of its templates as text."""

from __future__ import annotations

from importlib.machinery import SourceFileLoader
from importlib.util import module_from_spec, spec_from_loader
from types import ModuleType
from typing import Any

import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT


def load(name: str, directory: str = "scripts/langflow_ha/node") -> ModuleType:
    """Import a private copy of a node program, such as `etcd/rebuild`, whose constants a test may change."""
    file = ROOT / directory / f"{name}.py"
    loader = SourceFileLoader(file.stem, str(file))
    spec = spec_from_loader(loader.name, loader)
    assert spec is not None and spec.loader is not None
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def trusted(value: Any) -> Any:
    """Mark all text in a value as a template, as Ansible does with a role's variables."""
    if isinstance(value, dict):
        return {key: trusted(inner) for key, inner in value.items()}
    return trust_as_template(value) if isinstance(value, str) else value


def rendered(role: str, template: str, **variables: object) -> str:
    """Return `template` with the defaults and variables of `role`, and those that are given."""
    known: dict[str, object] = {}
    for part in ("defaults", "vars"):
        texts = yaml.safe_load((ROOT / "roles" / role / part / "main.yml").read_text())
        known |= trusted(texts)
    return str(Templar(DataLoader(), known | variables).template(trust_as_template(template)))
