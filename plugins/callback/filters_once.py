"""Load filters, tests and other common plugins before Ansible's workers are forked.

Each task on each host has its own worker, which would otherwise load every filter file again. That is a third of the
controller's cost for a short task.
"""

from __future__ import annotations

import gc
from contextlib import suppress
from importlib import import_module
from typing import Any

from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import filter_loader, lookup_loader, test_loader

DOCUMENTATION = """
name: filters_once
type: aggregate
short_description: Loads filters and tests once for all tasks
description:
  - Prints nothing. Without it playbooks do the same, only slower.
"""


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """Provide the callback plugin under the class name that Ansible requires."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "filters_once"
    CALLBACK_NEEDS_ENABLED = True

    def v2_playbook_on_start(self, playbook: Any) -> None:
        """Fill the loaders' caches, which the workers inherit."""
        for loader in (filter_loader, test_loader):
            list(loader.all())
            # Jinja's own filters are found only after a search of ansible.builtin, which imports more modules.
            loader.get("string")
        lookup_loader.get("ansible.builtin.file", class_only=True)
        # This decodes every module's result. Other releases of ansible-core may lack it.
        with suppress(ImportError):
            import_module("ansible.module_utils._internal._json._profiles._module_legacy_m2c")
        # A worker's garbage collector would write to every inherited object, and so copy the whole heap.
        gc.freeze()
