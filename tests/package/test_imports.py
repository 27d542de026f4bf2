"""Imports go one way: dev -> drills -> controller -> node -> inside, and never in a circle."""

import ast
from collections import defaultdict
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

import pytest
from langflow_ha import ROOT

PACKAGE = ROOT / "scripts/langflow_ha"
LAYERS = ("dev", "drills", "controller", "node", "inside")
NODE_LIBRARIES = ("node.lib.", "node.cluster_status.", "inside.state.")
FURTHER = {
    "archive.py": ("inside.archive.", "node.programs."),
    # It validates flows with the patches, in LangFlow's interpreter.
    "flow_report": ("inside.core.",),
}


@cache
def imports(file: Path) -> list[str]:
    """Return every name that a file imports from `langflow_ha`, without that prefix and with a final dot."""
    names = []
    for node in ast.walk(ast.parse(file.read_text("utf-8"))):
        if isinstance(node, ast.Import | ast.ImportFrom):
            assert not getattr(node, "level", 0), f"{file}: relative import"
            start = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            for alias in node.names:
                package, _, name = f"{start}{alias.name}".partition(".")
                if package == "langflow_ha":
                    names.append(f"{name}.")
    return names


def module(name: str) -> Path:
    """Return the file that defines an imported name."""
    path = PACKAGE.joinpath(*name.split("."))
    while not (path.is_dir() or path.with_suffix(".py").exists()):
        path = path.parent
    return path / "__init__.py" if path.is_dir() else path.with_suffix(".py")


def test_every_package_is_a_layer() -> None:
    assert {file.parent.name for file in PACKAGE.glob("*/__init__.py")} == set(LAYERS)


@pytest.mark.parametrize("layer", LAYERS)
def test_a_layer_imports_only_later_ones(layer: str) -> None:
    earlier = tuple(f"{name}." for name in LAYERS[: LAYERS.index(layer)])
    files = (PACKAGE / layer).rglob("*.py")
    assert not [f"{f}: {name}" for f in files for name in imports(f) if name.startswith(earlier)]


def test_no_modules_import_each_other_in_a_circle() -> None:
    graph = {file: set(map(module, imports(file))) - {file} for file in PACKAGE.rglob("*.py")}
    TopologicalSorter(graph).prepare()


@pytest.mark.parametrize("layer", LAYERS)
def test_no_packages_of_a_layer_import_each_other_in_a_circle(layer: str) -> None:
    graph = defaultdict(set)
    for file in (PACKAGE / layer).rglob("*.py"):
        own = file.relative_to(PACKAGE / layer).parts[0].removesuffix(".py")
        used = {name.split(".")[1] for name in imports(file) if name.startswith(f"{layer}.")}
        graph[own] |= used - {own}
    TopologicalSorter(graph).prepare()


def test_node_code_imports_only_its_own_package_and_the_node_libraries() -> None:
    wrong = []
    for file in (PACKAGE / "node").rglob("*.py"):
        own = file.relative_to(PACKAGE).parts[1]
        allowed = (*NODE_LIBRARIES, f"node.{own}.", *FURTHER.get(own, ()))
        wrong += [f"{file}: {name}" for name in imports(file) if not name.startswith(allowed)]
    assert not wrong


def test_production_code_does_not_import_dev() -> None:
    patterns = ("scripts/langflow_ha/*.py", "plugins/**/*.py", "roles/**/*.py")
    files = [file for pattern in patterns for file in ROOT.glob(pattern)]
    assert files
    assert not [f"{f}: {name}" for f in files for name in imports(f) if name.startswith("dev.")]
