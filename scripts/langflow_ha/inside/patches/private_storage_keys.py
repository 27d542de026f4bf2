"""Give the object store's keys and endpoint to LangFlow's file storage only."""

import os
from functools import partial
from types import ModuleType
from typing import Any

from langflow_ha.inside.config.settings import settings
from langflow_ha.inside.config.site_secrets import STORAGE_PREFIX, environment, keep
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

STORAGE_VARIABLES = (
    "AWS_ACCESS_KEY_ID",
    "AWS_SECRET_ACCESS_KEY",
    "AWS_SESSION_TOKEN",
    "AWS_ENDPOINT_URL_S3",
)


def is_private() -> bool:
    """Tell whether files are in object storage whose keys the flows must not have."""
    return os.environ.get("LANGFLOW_STORAGE_TYPE") == "s3" and not settings().shares_storage_keys


def hide(_module: ModuleType) -> None:
    """The AWS names come from langflow-admin."""
    if is_private():
        for name in STORAGE_VARIABLES:
            keep(name, under=STORAGE_PREFIX + name)
        if for_flows := settings().flows_s3_endpoint:
            os.environ["AWS_ENDPOINT_URL_S3"] = for_flows


def with_keys(call: Call, self: Any) -> None:
    """Pass the hidden variables to the storage service's session."""
    call()
    if is_private():
        hidden = (environment.get(STORAGE_PREFIX + name) or None for name in STORAGE_VARIABLES)
        key, secret, token, endpoint = hidden
        session, for_flows = self.session, settings().flows_s3_endpoint
        session.set_credentials(key, secret, token)
        session.set_config_variable("ignore_configured_endpoint_urls", bool(for_flows))
        session.create_client = partial(session.create_client, endpoint_url=endpoint)


PATCHES = [
    Patch(
        target="langflow.services.storage.s3",
        wraps={"S3StorageService.__init__": with_keys},
        needs=("S3StorageService.session",),
        kind="security",
        reason="Under their AWS names, every AWS client of every flow would use the keys.",
        apply=hide,
    )
]
