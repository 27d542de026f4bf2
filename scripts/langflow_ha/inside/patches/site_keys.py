"""Exchange a placeholder for the site's key as a request leaves for the key's own URL, and refuse any other request."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from langflow_ha.inside.config.provided import PLACEHOLDER, PROVIDERS, SETTING, provided
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

PORTS = {"http": 80, "https": 443}


def is_diverted(client: Any, request: Any) -> bool:
    """Tell whether a flow chose another recipient than the URL's: by a Host header, or by a proxy of its own."""
    from urllib.request import getproxies

    pool = getattr(client._transport_for_url(request.url), "_pool", None)
    proxy = getattr(pool, "_proxy_url", None)
    known = (url for scheme, url in getproxies().items() if scheme != "no")
    proxies = {(p.hostname, p.port or PORTS.get(p.scheme)) for p in map(urlsplit, known)}
    foreign = proxy is not None and (proxy.origin.host.decode(), proxy.origin.port) not in proxies
    return bool(foreign or request.headers.get("host") != request.url.netloc.decode())


@contextmanager
def with_keys(client: Any, request: Any) -> Iterator[None]:
    """The request has its placeholders again afterwards, for redirects, error messages and traces."""
    original = request.headers
    if any(PLACEHOLDER.encode() in value for _, value in original.raw):
        url = "" if is_diverted(client, request) else str(request.url)
        exchanged = original.copy()
        for name, value in original.items():
            exchanged[name] = provided().exchange(request.method, url, name, value)
        request.headers = exchanged
    try:
        yield
    finally:
        request.headers = original


def send(call: Call, self: Any, request: Any) -> Any:
    """The model clients and LangFlow's own requests use httpx."""
    with with_keys(self, request):
        return call()


async def send_async(call: Call, self: Any, request: Any) -> Any:
    """The same for the asynchronous client."""
    with with_keys(self, request):
        return await call()


def check_model(call: Call, kwargs: dict[str, Any], url_param: str | None) -> None:
    """Refuse early too, because a model client reports any failed request as "Connection error"."""
    if key := provided().keys.get(kwargs.get("api_key") or ""):
        if key.name == PROVIDERS["Anthropic"].key_variable and not url_param:
            # LangFlow has no variable for this provider's address.
            kwargs[url_param := "base_url"] = key.url
        # LangFlow adds /v1 to some addresses, so this may be longer than the key's.
        if url_param and not key.covers(kwargs[url_param]):
            raise key.refusal()
    call(url_param=url_param)


def validate_own(call: Call, provider: str, variables: dict[str, str]) -> None:
    """Try an address that a user is about to save without the site's key, which it will replace."""
    if names := PROVIDERS.get(provider):
        key = provided().keys.get(variables.get(names.key_variable, ""))
        # Without an address, the trial would go to the provider's default one.
        if key and not key.covers(variables.get(names.url_variable) or names.default_url):
            variables = {n: value for n, value in variables.items() if n != names.key_variable}
    call(variables=variables)


REASON = "Flows would need the site's keys themselves, and any user could send them elsewhere."
_patch = partial(Patch, kind="convenience", reason=REASON, setting=SETTING)
PATCHES = [
    _patch(
        target="httpx._client",
        wraps={"Client._send_single_request": send, "AsyncClient._send_single_request": send_async},
        needs=(
            "Client._transport_for_url(url)",
            "AsyncClient._transport_for_url(url)",
            "httpx._transports.default:HTTPTransport._pool",
            "httpx._transports.default:AsyncHTTPTransport._pool",
            "httpcore._sync.http_proxy:HTTPProxy._proxy_url",
            "httpcore._async.http_proxy:AsyncHTTPProxy._proxy_url",
        ),
    ),
    _patch(
        target="lfx.base.models.unified_models.instantiation",
        wraps={"_protect_model_connection": check_model},
    ),
    _patch(
        target="lfx.base.models.unified_models.credentials",
        wraps={"validate_model_provider_key": validate_own},
    ),
]
