"""Ask this interpreter's LangFlow whether it would build a flow. Stored code is parsed, but never executed."""

import ast
import asyncio
import json
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from lfx.custom.eval import eval_custom_component_code
from lfx.custom.validate import prepare_global_scope
from lfx.graph.graph.utils import process_flow
from lfx.utils import flow_validation

from langflow_ha.node.flow_report.model import Verdict

try:
    from lfx.custom.legacy_storage_compat import resolve_shipped_storage_component
except ModuleNotFoundError:  # before LangFlow 1.13
    resolve_shipped_storage_component = None

# Looked up now, so that a release without them fails the report and not each flow.
prepare_build = flow_validation.prepare_flow_build_for_user_from_cache
substitute = flow_validation.substitute_outdated_component_code_in_place
check_settings = flow_validation.validate_flow_for_current_settings
stock_code = flow_validation.get_trusted_code_for_validation
stock_types = flow_validation.get_component_hash_lookups_for_validation
extract_graph = flow_validation._extract_flow_data


def load_components() -> None:
    """Load the release's components and the site's own."""
    if not asyncio.run(flow_validation.ensure_component_hash_lookups_loaded(force=True)):
        raise RuntimeError("LangFlow has found no components")


def evaluate(text: str, superuser: bool) -> Verdict:
    """Take the steps of a run, up to the creation of the components."""
    try:
        if not (stored := json.loads(text)):
            return Verdict("fine")
        graph = extract_graph(stored)
        saved = {id_: (data, code) for id_, data, code in components(ungrouped(graph))}
    except Exception as error:
        return Verdict("broken", f"its data is not a valid flow ({type(error).__name__})")
    try:
        graph = prepare_build(graph, is_superuser=superuser) or graph
        substitute(graph)
        graph = ungrouped(graph)
        check_settings(graph)
    except flow_validation.CustomComponentValidationError as error:
        unknown = {str(data.get("type")) for data, _ in saved.values()} - stock_types().keys()
        hint = f"this release has no {', '.join(sorted(unknown))}. " if unknown else ""
        return Verdict("stops", f"{hint}{error}")
    problems, updated, connected = [], set(), connected_outputs(graph)
    for id_, data, code in components(graph):
        name = str(data["node"].get("display_name") or data.get("type"))
        problem = load_error(code)
        if not problem and (code != saved[id_][1] or successor(code)):
            updated.add(name)
            problem = lost_output(data["node"], code, connected.get(id_))
        if problem:
            problems.append(f"{name} ({id_}): {problem}")
    if problems:
        return Verdict("stops", "; ".join(problems))
    return Verdict("updated", ", ".join(sorted(updated))) if updated else Verdict("fine")


def ungrouped(graph: Any) -> Any:
    """Replace groups with their members. That copies the graph, so it is skipped without groups."""
    grouped = any(node["data"].get("node", {}).get("flow") for node in graph["nodes"])
    return process_flow(graph) if grouped else graph


def components(graph: Any) -> Iterator[tuple[str, dict[str, Any], str]]:
    """Yield the ID, data and code of each node that has code."""
    for node in graph["nodes"]:
        match node["data"]:
            case {"node": {"template": {"code": {"value": str(code)}}}} if code:
                yield node["id"], node["data"], code


def connected_outputs(graph: Any) -> dict[str, set[str]]:
    """Return the names of the outputs that have an edge, by node."""
    found: dict[str, set[str]] = {}
    for edge in graph.get("edges") or []:
        match edge:
            case {"source": str(source), "data": {"sourceHandle": {"name": str(name)}}}:
                found.setdefault(source, set()).add(name)
    return found


def successor(code: str) -> Any:
    """Return the class that LangFlow uses instead of this code for every user, or None."""
    return resolve_shipped_storage_component(code) if resolve_shipped_storage_component else None


@lru_cache(maxsize=512)
def load_error(code: str) -> str:
    """Resolve only the code's top-level imports, with LangFlow's fallbacks for moved modules."""
    if replacement := successor(code):
        # Only the description marks a class that refuses every run.
        return str(replacement.description) * ("retired" in replacement.description.lower())
    try:
        imports: list[ast.stmt] = [
            statement
            for statement in ast.parse(code).body
            # The import of a __main__ module starts a program.
            if isinstance(statement, ast.Import | ast.ImportFrom)
            and "__main__" not in ast.unparse(statement)
        ]
        prepare_global_scope(ast.Module(imports, []))
    except (Exception, SystemExit) as error:
        return f"{type(error).__name__}: {error}"
    return ""


@lru_cache(maxsize=512)
def stock_class(code: str) -> Any:
    """Evaluate the release's own copy of an updated component's code."""
    return successor(code) or eval_custom_component_code(stock_code(code))


def lost_output(component: dict[str, Any], code: str, connected: set[str] | None) -> str:
    """An updated component keeps its saved outputs. A run calls the connected ones, or all if none is."""
    for output in component.get("outputs") or []:
        match output:
            case {"name": str(name), "method": str(method)} if not connected or name in connected:
                if not hasattr(stock_class(code), method):
                    return f"its output {name} has been removed or renamed"
    return ""
