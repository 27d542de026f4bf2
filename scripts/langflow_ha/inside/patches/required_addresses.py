"""Fail a model whose provider needs an address and has none. Its client would use OpenAI's."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

MISSING = "langflow_ha_missing_address"


def note_missing(call: Call, provider: str, kwargs: dict[str, Any]) -> None:
    """Decide only at the last step, because Embedding Model adds an address of its own in between."""
    from lfx.base.models.unified_models.instantiation import model_provider_metadata

    call()
    if kwargs.get("base_url"):
        return
    for variable in model_provider_metadata.get(provider, {}).get("variables", ()):
        if variable.get("required") and variable.get("langchain_param") == "base_url":
            kwargs[MISSING] = provider


def require_address(call: Call, kwargs: dict[str, Any], model_class_name: str) -> None:
    """From 1.13.1, a chat model may have got OpenAI's address from the environment by now."""
    given = "Embeddings" in model_class_name and kwargs.get("base_url")
    if (provider := kwargs.pop(MISSING, None)) and not given:
        raise ValueError(
            f"The provider {provider} has no address. Enter one under Settings > Model Providers, or ask the "
            "operator to add it to langflow_models. Visitors of a shared playground get only the site's models."
        )
    call()


PATCHES = [
    Patch(
        target="lfx.base.models.unified_models.instantiation",
        wraps={
            "_apply_registered_provider_connection": note_missing,
            "_protect_model_connection": require_address,
        },
        needs=("model_provider_metadata",),
        kind="security",
        reason="A prompt for an in-house model would go to OpenAI when the user or visitor has no address for it.",
    )
]
