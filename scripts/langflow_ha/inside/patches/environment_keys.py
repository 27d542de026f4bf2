"""Keep a key from LangFlow's environment away from addresses that users choose.

LangFlow has the rule, and `langflow_provider_credential_allowed_hosts` for exceptions. Only the providers' own components
apply it, and from 1.13.1 some chat models; embeddings, the lists of models and the trial of a key do not.
"""

import os
from collections.abc import Iterator
from functools import partial
from typing import Any

from langflow_ha.inside.config.provided import PROVIDERS, origin
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

RULE = "lfx.base.models.provider_ssrf"
MODELS = "lfx.base.models.unified_models"
KEY_PARAMETERS = ("api_key", "apikey", "credential", "google_api_key")
URL_PARAMETERS = ("base_url", "url", "endpoint")


def operators_addresses() -> Iterator[str]:
    """Yield the providers' own addresses, and those that the environment gives for them."""
    from lfx.base.models.unified_models import get_model_provider_metadata

    yield PROVIDERS["OpenAI"].default_url
    names = ["OPENAI_API_BASE", "OPENAI_EMBEDDINGS_API_BASE"]
    for provider in get_model_provider_metadata().values():
        for variable in provider.get("variables", ()):
            if variable.get("langchain_param") in URL_PARAMETERS:
                yield from variable.get("options") or ()
                names += [variable["variable_key"], f"LANGFLOW_{variable['variable_key']}"]
    yield from (os.environ[name].strip() for name in names if os.environ.get(name))


def check(key: Any, url: Any) -> None:
    """Raise ValueError if the key is from the environment and the operator did not choose the address."""
    from lfx.base.models.provider_ssrf import ensure_credential_endpoint_allowed

    if key and url and origin(str(url)) not in map(origin, operators_addresses()):
        ensure_credential_endpoint_allowed(key, str(url))


def check_model(call: Call, kwargs: dict[str, Any], model_class_name: str, url_param: Any) -> None:
    """Check the final arguments of each chat and embedding model."""
    keys = [kwargs.get(name) for name in KEY_PARAMETERS]
    if "Ollama" in model_class_name:
        # Its client ignores the argument, and reads the environment itself.
        keys = [os.environ.get("OLLAMA_API_KEY")]
    # Google's embeddings take their address in the options.
    options = kwargs.get("client_options")
    url = options.get("api_endpoint") if isinstance(options, dict) else options
    for key in keys:
        check(key, kwargs.get(url_param) or url)
    call()


def check_listing(call: Call, url: str, request_kwargs: dict[str, Any]) -> Any:
    """Check the requests that list a server's models."""
    for name, value in (request_kwargs.get("headers") or {}).items():
        if name.lower() in ("authorization", "api-key"):
            check(value.removeprefix("Bearer "), url)
    return call()


def validate_own(call: Call, provider: str, variables: dict[str, str]) -> None:
    """Try a user's address without such a key."""
    from lfx.base.models.unified_models import get_provider_all_variables

    known = get_provider_all_variables(provider)
    urls = [v["variable_key"] for v in known if v.get("langchain_param") in URL_PARAMETERS]
    for name in (v["variable_key"] for v in known if v.get("is_secret")):
        try:
            for url in urls:
                check(variables.get(name), variables.get(url))
        except ValueError:
            variables = {other: value for other, value in variables.items() if other != name}
    call(variables=variables)


def key_of_known(call: Call, provider: str) -> Any:
    """Give no such key to a provider that LangFlow does not know: the flow chooses its client and its arguments."""
    from lfx.base.models.provider_ssrf import is_env_sourced_credential
    from lfx.base.models.unified_models import get_provider_all_variables

    key = call()
    unknown = not get_provider_all_variables(provider)
    return None if unknown and is_env_sourced_credential(key) else key


def is_from_environment(call: Call, value: Any) -> bool:
    """LangFlow strips a key before it uses it, but compares it with the variable as it is."""
    text = value.get_secret_value() if hasattr(value, "get_secret_value") else value
    key = text.strip() if isinstance(text, str) else ""
    return bool(call() or (key and key in map(str.strip, os.environ.values())))


REASON = "A user could have a key from the environment sent to a server of their own."
_patch = partial(Patch, kind="security", reason=REASON)
PATCHES = [
    _patch(
        target=RULE, wraps={"is_env_sourced_credential": is_from_environment}, until=("1.13.1",)
    ),
    _patch(
        target=f"{MODELS}.instantiation",
        wraps={"_protect_model_connection": check_model},
        needs=(
            f"{RULE}:ensure_credential_endpoint_allowed(api_key, base_url)",
            f"{MODELS}:get_model_provider_metadata",
        ),
    ),
    _patch(target="lfx.base.models.model_utils", wraps={"ssrf_safe_httpx_get": check_listing}),
    _patch(
        target=f"{MODELS}.credentials",
        wraps={
            "validate_model_provider_key": validate_own,
            "get_api_key_for_provider": key_of_known,
        },
        needs=(f"{MODELS}:get_provider_all_variables", f"{RULE}:is_env_sourced_credential"),
    ),
]
