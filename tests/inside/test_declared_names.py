"""The runtime uses no name of LangFlow's that the patches do not declare, so that the fit check sees a rename."""

import ast
import asyncio
from functools import cache

import pytest
from langflow_ha.inside.archive import PACKAGE
from langflow_ha.inside.core.patch import discover
from langflow_ha.inside.core.wrapping import parameters

TREES = {
    str(file.relative_to(PACKAGE)): ast.parse(file.read_text("utf-8"))
    for file in sorted(PACKAGE.rglob("*.py"))
}
NEEDS = [need for patch in discover() for need in patch.needed()]
DECLARED = {(need.module, need.path.partition(".")[0]) for need in NEEDS}


def is_langflows(module):
    return str(module).partition(".")[0] in ("langflow", "lfx")


def imported_by_call(node):
    match node:
        case ast.Call(ast.Name("import_module"), [ast.Constant(name)]) if is_langflows(name):
            return name
    return None


def imported_names(tree):
    """Yield each module of LangFlow's with a name that is taken from it."""
    modules, names = {}, {}
    for node in ast.walk(tree):
        match node:
            case ast.ImportFrom(module, aliases) if is_langflows(module):
                names |= {(module, alias.name): alias.asname or alias.name for alias in aliases}
            case ast.Assign([ast.Name(name)], value) if imported_by_call(value):
                modules[name] = imported_by_call(value)
    for (module, name), local in names.items():
        if any(need.module == f"{module}.{name}" for need in NEEDS):
            modules[local] = f"{module}.{name}"
        else:
            yield module, name
    for node in ast.walk(tree):
        if isinstance(node, ast.Attribute):
            module = imported_by_call(node.value) or modules.get(getattr(node.value, "id", ""))
            if module:
                yield module, node.attr


@cache
def own_names():
    """What the kit's classes define, and the standard library's names, which no release changes."""
    names = {"_make", "_replace", "_asdict", "_exit", *dir(asyncio.Handle)}
    for node in (node for tree in TREES.values() for node in ast.walk(tree)):
        for inner in ast.walk(node) if isinstance(node, ast.ClassDef) else ():
            match inner:
                case (
                    ast.FunctionDef(name) | ast.AsyncFunctionDef(name) | ast.Name(name, ast.Store())
                ):
                    names.add(name)
                case ast.Attribute(ast.Name("self"), name, ast.Store()):
                    names.add(name)
    return names


def private_attributes(tree):
    for node in ast.walk(tree):
        if isinstance(node, ast.Attribute) and node.attr[0] == "_" and node.attr[-2:] != "__":
            yield node.attr


def undeclared(tree):
    members = {part for need in NEEDS for part in need.path.split(".")}
    missing = {f"{m}:{name}" for m, name in imported_names(tree) if (m, name) not in DECLARED}
    return missing | set(private_attributes(tree)) - members - own_names()


@pytest.mark.parametrize("file", TREES)
def test_a_patch_declares_each_imported_and_each_private_name(file):
    assert undeclared(TREES[file]) == set(), "add these to `needs`"


def test_an_undeclared_name_is_found():
    source = """
from lfx.new import one
from langflow.api.v1 import endpoints
endpoints.two, import_module("lfx.new").three, graph._four, graph._run_id
"""
    names = {"lfx.new:one", "langflow.api.v1.endpoints:two", "lfx.new:three", "_four"}
    assert undeclared(ast.parse(source)) == names


def test_a_keyword_that_the_wrapped_function_only_passes_on_is_declared_where_it_ends():
    patches = discover()
    for patch in patches:
        # A parameter that only newer releases have is declared by a part for those.
        parts = (part for part in patches if part.name == patch.name)
        declared = {name for part in parts for need in part.needed() for name in need.parameters}
        wanted = {p.name for wrapper in patch.wraps.values() for p in parameters(wrapper)}
        assert wanted <= declared, patch.name
