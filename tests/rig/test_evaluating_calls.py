"""Notice a new place in a release where a user's text may be formatted, evaluated or looked up."""

import ast
import re
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.rig

REVIEWED = Path(__file__).with_name("evaluating_calls.yml")
CALLS = re.compile(
    r"v?format|format_map|eval|exec|expandvars|load_dotenv|attrgetter|methodcaller|query|sympify|jsonquery"
    r"|(safe_)?substitute|from_string|read_pickle"
)
LIBRARIES = re.compile(r"jq|jinja2|mako|liquid|chevron|pystache|numexpr|sympy|pickle|dill|duckdb")
CANDIDATE = re.compile(rf"\b({CALLS.pattern}|getattr)\(|(import|from) ({LIBRARIES.pattern})\b")
NOT_FOR_USERS = {"alembic", "cli", "deactivated", "extension", "testing"}


def finding(node, in_component):
    match node:
        case ast.Import(names=[ast.alias(name=name), *_]) | ast.ImportFrom(module=str(name)):
            return (library := LIBRARIES.fullmatch(name.partition(".")[0])) and library[0]
        case ast.Call(func=ast.Name("getattr"), args=[_, name, *_]):
            return in_component and not isinstance(name, ast.Constant) and "getattr"
        case ast.Call(func=ast.Name(name)):
            return name != "format" and CALLS.fullmatch(name) and name
        case ast.Call(func=ast.Attribute(value=owner, attr=name)):
            # `exec` is SQLModel's, and a constant is not a user's text.
            constant = isinstance(owner, ast.Constant) or getattr(owner, "id", "").isupper()
            return name != "exec" and not constant and CALLS.fullmatch(name) and name
    return None


def findings(packages):
    for file in (f for name in ("lfx*", "langflow") for f in packages.glob(f"{name}/**/*.py")):
        path, text = file.relative_to(packages), file.read_text()
        if NOT_FOR_USERS.isdisjoint(path.parts) and CANDIDATE.search(text):
            nodes = ast.walk(ast.parse(text))
            kinds = (finding(node, "components" in path.parts) for node in nodes)
            yield from (f"{path} {kind}" for kind in kinds if kind)


def test_each_such_place_has_been_reviewed(rig):
    found = set(findings(next(rig.venv.glob("lib/*/site-packages"))))
    reviewed = {
        place for places in yaml.safe_load(REVIEWED.read_text()).values() for place in places
    }
    assert "lfx/components/processing/parser.py format_map" in found
    assert found - reviewed == set(), f"Review these, and add them to {REVIEWED.name}"
