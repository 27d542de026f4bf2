"""The packages inside LangFlow import each other in one direction, and read the kit's settings in one place."""

import ast
import re

import pytest
from langflow_ha import inside
from langflow_ha.inside.archive import PACKAGE

ORDER = re.findall(r"\w+", inside.__doc__.partition("those before it:")[2])
FILES = sorted(PACKAGE.glob("*/**/*.py"))


def imported(file):
    """Yield the names that a file imports, also inside functions."""
    for node in ast.walk(ast.parse(file.read_text("utf-8"))):
        if isinstance(node, ast.Import | ast.ImportFrom):
            start = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            yield from (start + alias.name for alias in node.names)


@pytest.mark.parametrize("package", sorted({file.relative_to(PACKAGE).parts[0] for file in FILES}))
def test_a_package_imports_only_those_before_it(package):
    assert package in ORDER, "give it a place in the docstring of inside/__init__.py"
    allowed = tuple(f"langflow_ha.inside.{name}." for name in ORDER[: ORDER.index(package) + 1])
    wrong = [
        f"{file.name}: {name}"
        for file in (PACKAGE / package).rglob("*.py")
        for name in imported(file)
        if name.startswith("langflow_ha") and not f"{name}.".startswith(allowed)
    ]
    assert wrong == []


def test_only_config_names_the_kits_environment_variables():
    naming = [file for file in FILES if '"LANGFLOW_HA_' in file.read_text("utf-8")]
    assert {file.parent.name for file in naming} == {"config"}
