"""The kit's adjustments to LangFlow's process, for which LangFlow has no settings.

Python imports this file automatically, because the unit has its directory in PYTHONPATH.
"""

import gc
import os
import sys
from abc import ABCMeta
from collections.abc import Callable, Sequence
from functools import cache, lru_cache, partial, wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import Any

STORAGE_VARIABLES = (
    "AWS_ACCESS_KEY_ID",
    "AWS_SECRET_ACCESS_KEY",
    "AWS_SESSION_TOKEN",
    "AWS_ENDPOINT_URL_S3",
)
# Flows cannot read variables that start with LANGFLOW_. Child processes, such as the listeners, inherit them.
HIDDEN = "LANGFLOW_HA_STORAGE_"
# Set only behind PgBouncer.
LOCK_POOL = "LANGFLOW_HA_LOCK_POOL"


def without_version_check(module: ModuleType) -> None:
    """The check for a newer version contacts the internet at every start."""
    vars(module)["fetch_latest_version"] = lambda *_, **__: None


def with_cheaper_requests(module: ModuleType) -> None:
    """Adjust the application that gunicorn serves."""
    from langflow_health_checks import SharedHealthChecks
    from langflow_requests import inline_middleware, skip_unrelated_routers

    load = module.LangflowApplication.load

    def adjusted(self: Any) -> SharedHealthChecks:
        application = load(self)
        inline_middleware(application)
        return SharedHealthChecks(application)

    skip_unrelated_routers()
    module.LangflowApplication.load = adjusted
    # LangFlow is about to collect garbage and freeze what it has imported. That collection takes a second and finds next to nothing.
    gc.freeze()


def with_frozen_heap(module: ModuleType) -> None:
    """Exempt what a worker has loaded at its start from garbage collection. Each full collection would block all requests for half a second."""
    serve = module.Server.main_loop

    async def main_loop(self: Any) -> None:
        gc.freeze()
        await serve(self)

    module.Server.main_loop = main_loop


def without_pool(module: ModuleType, **connect: str) -> None:
    """Behind PgBouncer, the idle connections of an engine that ignores LangFlow's pool settings would fill the shared pool."""
    create = vars(module).get("create_async_engine")
    if not create or LOCK_POOL not in os.environ:
        return

    def unpooled(url: Any, **options: Any) -> Any:
        for name in ("pool_size", "max_overflow", "pool_timeout", "pool_pre_ping"):
            options.pop(name, None)
        options["connect_args"] = options.get("connect_args", {}) | connect
        return create(url, poolclass=import_module("sqlalchemy.pool").NullPool, **options)

    vars(module)["create_async_engine"] = unpooled


def with_tested_connections(module: ModuleType) -> None:
    """The pool for knowledge base locks does not test its connections: each node's first search after a failover would fail."""
    if pool := os.environ.get(LOCK_POOL):
        # A lock's holder needs a second connection. In one pool, the holders could all wait for each other.
        without_pool(module, dbname=pool)
    elif create := vars(module).get("create_async_engine"):
        vars(module)["create_async_engine"] = partial(create, pool_pre_ping=True)


def with_timed_statements(module: ModuleType) -> None:
    """Let admission control see a busy database."""
    if not (create := vars(module).get("create_async_engine")):
        return
    from langflow_health_checks import DATABASE_DELAY

    def watched(*arguments: Any, **options: Any) -> Any:
        engine = create(*arguments, **options)
        DATABASE_DELAY.watch(engine.dialect)
        return engine

    vars(module)["create_async_engine"] = watched


def with_private_storage_keys(module: ModuleType) -> None:
    """Give the object store's keys and endpoint to LangFlow's file storage only.

    In the environment, every AWS client of every flow would use them.
    """
    environment = os.environ
    if (
        environment.get("LANGFLOW_STORAGE_TYPE") != "s3"
        or environment.get("LANGFLOW_HA_SHARE_STORAGE_KEYS") == "true"
    ):
        return
    for name in STORAGE_VARIABLES:
        environment.setdefault(HIDDEN + name, environment.pop(name, ""))
    if for_flows := environment.get("LANGFLOW_HA_FLOWS_S3_ENDPOINT"):
        environment["AWS_ENDPOINT_URL_S3"] = for_flows
    key, secret, token, endpoint = (environment[HIDDEN + n] or None for n in STORAGE_VARIABLES)
    initialize = module.S3StorageService.__init__

    def with_keys(self: Any, *arguments: Any, **options: Any) -> None:
        initialize(self, *arguments, **options)
        session = self.session
        session.set_credentials(key, secret, token)
        session.set_config_variable("ignore_configured_endpoint_urls", bool(for_flows))
        session.create_client = partial(session.create_client, endpoint_url=endpoint)

    module.S3StorageService.__init__ = wraps(initialize)(with_keys)


def with_outbound_proxy(module: ModuleType) -> None:
    """The transports that pin a host to its checked addresses ignore the proxy variables."""
    if proxy := os.environ.get("LANGFLOW_HA_PROXY_URL"):
        route_through(proxy, module.SSRFProtectedTransport, "handle_async_request")
        route_through(proxy, module.SSRFProtectedSyncTransport, "handle_request")


def route_through(proxy: str, transport: Any, method: str) -> None:
    """Make a pinning transport use the proxy, except for hosts in NO_PROXY. It still refuses unchecked hosts."""
    from urllib.request import proxy_bypass

    pin, send = transport.__init__, getattr(transport, method)

    def initialize(self: Any, pinned_ips: dict[str, list[str]], **options: Any) -> None:
        pin(self, pinned_ips, **options)
        proxied = bool(pinned_ips) and not any(map(proxy_bypass, pinned_ips))
        self.checks_host = proxied and options.pop("fail_closed", True)
        if proxied:
            super(transport, self).__init__(**options | {"proxy": proxy})

    def handle(self: Any, request: Any) -> Any:
        host = request.url.raw_host.decode("ascii")
        if self.checks_host and host not in self.pinned_ips:
            raise RuntimeError(f"SSRF protection has not checked the host {host}")
        return send(self, request)

    transport.__init__ = initialize
    setattr(transport, method, handle)


def with_run_deadline(module: ModuleType) -> None:
    """The v1 routes have no deadline, so a run would go on after the balancer has ended its request."""
    if not (seconds := float(os.environ.get("LANGFLOW_HA_V1_TIMEOUT", "0"))):
        return
    import asyncio

    run = module.run_graph_internal

    async def limited(*arguments: Any, **options: Any) -> Any:
        try:
            async with asyncio.timeout(seconds) as deadline:
                return await run(*arguments, **options)
        except TimeoutError:
            if not deadline.expired():
                raise
            raise TimeoutError(f"The run exceeded its time limit of {seconds:g} s") from None

    vars(module)["run_graph_internal"] = wraps(run)(limited)


def with_quick_manifest_search(module: ModuleType) -> None:
    """The search for extensions checks that every file of every installed package exists. Most packages list no manifest."""
    search, otherwise = (
        vars(module).get(f"_{n}_manifest_path") for n in ("distribution", "editable")
    )
    if not search or not otherwise:
        return

    def manifest_path(distribution: Any) -> Any:
        record = distribution.read_text("RECORD")
        listed = record is None or "extension.json" in record or "pyproject.toml" in record
        return search(distribution) if listed else otherwise(distribution)

    vars(module)["_distribution_manifest_path"] = manifest_path


def with_quick_scrapes(module: ModuleType) -> None:
    """A scrape escapes the same few labels for thousands of samples, and slows requests meanwhile. It grows with each route in use."""
    for name in ("_escape", "escape_label_name"):
        if escape := vars(module).get(name):
            vars(module)[name] = lru_cache(maxsize=4096)(escape)


def with_cached_base_classes(module: ModuleType) -> None:
    """For each component of each run, LangFlow resolves the return types of all inherited methods again. It checks a result before using it."""
    if not (resolve := vars(module).get("snapshot_trusted_class_method_returns")):
        return
    cached = lru_cache(maxsize=256)(lambda *bases: resolve(list(bases)))

    def snapshot(bases: list[type]) -> Any:
        # Another metaclass may change how classes are hashed and compared.
        plain = all(type(base) in (type, ABCMeta) for base in bases)
        return cached(*bases) if plain else resolve(bases)

    vars(module)["snapshot_trusted_class_method_returns"] = snapshot


def with_quick_service_lookup(module: ModuleType) -> None:
    """Each lookup of a service builds a cache key by printing one large dictionary, which never changes."""
    vars(module)["hash_dict"] = id


class DeferredClass:
    """Stands in for a class whose module runs only when the class is used."""

    def __init__(self, load: Callable[[], Any]) -> None:
        self._load = cache(load)

    def __call__(self, *arguments: Any, **options: Any) -> Any:
        return self._load()(*arguments, **options)

    def __mro_entries__(self, _bases: object) -> tuple[type]:
        return (self._load(),)

    def __instancecheck__(self, instance: object) -> bool:
        return isinstance(instance, self._load())


# The Policies component imports this class and does not use it. Its module imports LiteLLM, which takes a fifth of LangFlow's start time.
DEFERRED = {"toolguard.buildtime.llm.tg_litellm": "LitellmModel"}
ADJUSTMENTS = {
    "lfx.extension.loader._plugins": with_quick_manifest_search,
    "langflow.services.storage.s3": with_private_storage_keys,
    "lfx.utils.ssrf_transport": with_outbound_proxy,
    "langflow.services.knowledge_base_storage.runtime": with_tested_connections,
    "langflow.services.database.service": with_timed_statements,
    "langflow.api.v1.endpoints": with_run_deadline,
    "langflow.services.telemetry_writer.service": without_pool,
    "langflow.utils.version": without_version_check,
    "langflow.server": with_cheaper_requests,
    "langflow.services.factory": with_quick_service_lookup,
    "lfx.custom.annotation_validation": with_cached_base_classes,
    "uvicorn.server": with_frozen_heap,
    "prometheus_client.openmetrics.exposition": with_quick_scrapes,
}


class Adjusted(SourceFileLoader):
    """Loads a module of ADJUSTMENTS and then adjusts it, or defers a module of DEFERRED."""

    @classmethod
    def find_spec(
        cls, name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name in ADJUSTMENTS or name in DEFERRED else None
        if spec and spec.origin:
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: ModuleType) -> None:
        execute = partial(super().exec_module, module)
        if name := DEFERRED.get(self.name):

            def load() -> Any:
                execute()
                return vars(module)[name]

            vars(module)[name] = DeferredClass(load)
        else:
            execute()
            ADJUSTMENTS[self.name](module)


sys.meta_path.insert(0, Adjusted)
# LangFlow's imports create millions of objects. With Python's default threshold, useless garbage collection takes a tenth of the start time.
gc.set_threshold(50_000)
