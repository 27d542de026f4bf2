"""Let a template fill in fields and nothing else: in components' code, in LangFlow's helpers and in LangChain's prompts.

A component's code is saved in each flow, so it is changed as LangFlow compiles it.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from langflow_ha.inside.components.templates import fill, guarded, guarded_code
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def compile_guarded(call: Call, code: str) -> Any:
    """Covers stock components, the site's own and those of superusers."""
    return call(code=guarded_code(code))


def with_guarded_template(call: Call, template: Any) -> Any:
    """These helpers are imported, so they are not compiled with the component."""
    return call(template=guarded(template))


def fill_prompt(
    call: Call, format_string: str, args: Sequence[Any], kwargs: Mapping[str, Any]
) -> Any:
    """LangChain refuses positional arguments, and attributes in most prompts, but no width."""
    return call() if args else fill(format_string, args, kwargs)


WRAPS: dict[str, dict[str, Any]] = {
    "lfx.custom.validate": {"create_class": compile_guarded},
    "lfx.helpers.data": {"data_to_text_list": with_guarded_template},
    "langflow.helpers.data": {
        "data_to_text_list": with_guarded_template,
        "messages_to_text": with_guarded_template,
    },
    "langchain_core.utils.formatting": {"StrictFormatter.vformat": fill_prompt},
}
REASON = "A user's template could read the site's secrets through the attributes of any value."
PATCHES = [
    Patch(target=target, wraps=wraps, kind="security", reason=REASON)
    for target, wraps in WRAPS.items()
]
