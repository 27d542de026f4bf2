"""Find an OpenAI-compatible API by one rule, for the list of its models and for runs."""

import re
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

PACKAGES = {"OpenAI Compatible": "lfx_openai_compatible", "vLLM": "lfx_vllm"}
VERSIONED = re.compile(r"/v\d+((alpha|beta)\d*)?(/openai)?$")


def api_root(address: str) -> str:
    """Add /v1, unless the address ends in a version, like /v4 or /v1beta/openai."""
    address = address.rstrip("/")
    return address if VERSIONED.search(urlsplit(address).path) else f"{address}/v1"


def models_url(_call: Call, base_url: str) -> str:
    """LangFlow also tries a key at this URL."""
    return f"{api_root(base_url)}/models"


def connect(call: Call, provider: str, kwargs: dict[str, Any]) -> None:
    """LangFlow adds /v1 for one of the providers, after any version, and never for the other."""
    from lfx.base.models.unified_models.instantiation import model_provider_metadata

    if provider not in PACKAGES or kwargs.get("base_url"):
        call()
        return
    for variable in model_provider_metadata[provider]["variables"]:
        variable.pop("base_url_suffix", None)
    call()
    if address := kwargs.get("base_url"):
        kwargs["base_url"] = api_root(address)


REASON = "Runs would get 404 from a vLLM address without /v1, and from a compatible address with another version."
_patch = partial(Patch, kind="convenience", reason=REASON)
PATCHES = [
    _patch(
        target="lfx.base.models.unified_models.instantiation",
        wraps={"_apply_registered_provider_connection": connect},
        needs=("model_provider_metadata", '"base_url_suffix"'),
    ),
    *(
        _patch(target=f"{package}.discovery", wraps={"_models_url": models_url})
        for package in PACKAGES.values()
    ),
]
