"""`systemd_service`: Ansible's own module, whose `daemon_reload` is left out when no unit file has changed.

Roles ask for the reload whether or not they wrote something, for a run may have been cut off between the two. That made 29 reloads
of one run, a third of a second of a processor each and on all nodes at once: on full processors pages were late by seconds.

Tasks call it by its short name, as the kit's other plugins; `ansible.builtin.systemd_service` goes past it.
"""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

LOADED = "/run/systemd/systemd-units-load"
"""systemd gives this file the time at which it last began to read the units (`manager_ready` in src/core/manager.c)."""
UNITS = "/etc/systemd/system /usr/lib/systemd/system"


def all_read(units: str = UNITS, loaded: str = LOADED) -> str:
    """Return a shell command that succeeds when nothing in the directories `units` has changed since the time of `loaded`.

    It fails in doubt: without that file, and when its time is still to come because the clock was set back.
    """
    newer = f"find {units} -cnewer {loaded} -print -quit && find {loaded} -newermt now"
    return f'newer=$({newer}) && [ -z "$newer" ]'


class ActionModule(ActionBase):  # type: ignore[misc]
    """Runs in the place of the module."""

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Any:
        """Return what the module returns."""
        super().run(tmp, task_vars)
        arguments = dict(self._task.args)
        if self._low_level_execute_command(all_read())["rc"] == 0:
            arguments["daemon_reload"] = False
        try:
            return self._execute_module(
                "ansible.builtin.systemd_service", arguments, task_vars=task_vars
            )
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
