"""Load the kit's patches when a process first imports LangFlow.

Every Python process of the unit imports this file, because its directory is in PYTHONPATH. Python ignores errors at
that point, so the work waits for LangFlow's import, where an error stops the process.
"""

import os
import sys
from importlib.machinery import ModuleSpec

ARCHIVE = __file__.rpartition("/")[0] + "/langflow_ha_runtime.zip"


class Trigger:
    """An import hook that installs the real one."""

    installed = False

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        if self.installed or name not in ("langflow", "lfx"):
            return None
        before = sys.path[:]
        # A deployment replaces the archive before the restart. Later imports must still read this one.
        sys.path.insert(0, f"/proc/self/fd/{os.open(ARCHIVE, os.O_RDONLY)}")
        from importlib import import_module
        from importlib.util import find_spec

        # An upgrade replaces this file first, and the archive of 95301390 has another name for its package.
        package = "langflow_ha.inside" if find_spec("langflow_ha.inside") else "langflow_ha.runtime"
        hook = import_module(f"{package}.core.hook")
        sys.path[:] = before
        patches = hook.fitting_patches()
        self.installed = True
        hook.install(patches)
        # From Python 3.13 on, the import that is under way would not ask the new hook.
        return find_spec(name)


sys.meta_path.insert(0, Trigger())
