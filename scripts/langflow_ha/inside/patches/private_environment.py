"""Take the site's secrets out of the environment, and show them only to the modules that need them."""

import os
from functools import partial
from types import ModuleType
from typing import Any

from langflow_ha.inside.config import site_secrets
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


class WithSecrets:
    """What a reader gets as its module `os`."""

    environ = site_secrets.environment

    def getenv(self, key: str, default: str | None = None) -> str | None:
        return self.environ.get(key, default)

    def __getattr__(self, name: str) -> Any:
        return getattr(os, name)


def hide(_module: ModuleType) -> None:
    """Every process of LangFlow's begins with this import, and the master and the workers are forks."""
    site_secrets.keep_all()


def show(module: ModuleType) -> None:
    """Only this module's own code sees the difference."""
    vars(module)["os"] = WithSecrets()


def vector_database(_call: Call) -> str | None:
    """The original imports `os` by itself."""
    return site_secrets.environment.get("PGVECTOR_CONNECTION_STRING") or None


REASON = "A flaw that shows the environment, and every child process, would have all of the site's secrets."
_patch = partial(Patch, kind="security", reason=REASON)
_reader = partial(_patch, apply=show)
PATCHES = [
    _patch(target="langflow", apply=hide),
    # All of LangFlow's settings.
    _reader(target="pydantic_settings.sources.providers.env", needs=("os", "EnvSettingsSource")),
    # Without the variable, LangFlow would use SQLite, whatever its settings say.
    _reader(
        target="lfx.services.settings.groups.database", needs=("os", '"LANGFLOW_DATABASE_URL"')
    ),
    _patch(
        target="lfx.base.knowledge_bases.backends.postgres",
        wraps={"read_connection_string_from_env": vector_database},
        needs=('"PGVECTOR_CONNECTION_STRING"',),
    ),
    _reader(target="langflow.cli.preflight", needs=("os", '"LANGFLOW_SECRET_KEY"')),
    # The listeners' process is LangFlow too: it inherits the secrets, and hides them in turn.
    _reader(
        target="langflow.services.triggers.listeners.subprocess_host", needs=("os",), since="1.13"
    ),
]
