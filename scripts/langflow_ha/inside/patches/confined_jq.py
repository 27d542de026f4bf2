"""Let a jq program read only its input.

LangFlow searches a program's text for `env`, but reads comments in another way than jq does, and allows `import`. Here
jq's own scopes hide the names. After a definition, `import` and `include` are syntax errors.
"""

from importlib import import_module
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call, wrap

REFUSAL = "is refused: it reads from the server. Use only the component's input, such as .name."
PRELUDE = "".join(f'def {name}: error("{name} {REFUSAL}"); ' for name in ("env", "modulemeta"))


def compile_confined(call: Call, program: str) -> Any:
    """The program gets a line of its own, because a syntax error quotes that line."""
    return call(program=f"{PRELUDE}{{}} as $ENV |\n{program}")


def apply(_: ModuleType) -> None:
    """jq has no Python source to check, so it is changed with the module that all its users import."""
    wrap(import_module("jq"), "compile", compile_confined)


PATCHES = [
    Patch(
        target="lfx.utils.jq_security",
        kind="security",
        reason="A user's jq program could read LangFlow's environment and the node's JSON files.",
        apply=apply,
    )
]
