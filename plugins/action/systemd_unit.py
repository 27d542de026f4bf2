"""Wrap Ansible's `systemd_service` module and skip `daemon_reload` when no unit file has changed.

Roles always request the reload, because a run may have been interrupted between writing a unit and reloading. Each reload costs
about 0.3 s of CPU time on all nodes at once, which delays requests on busy nodes.
"""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

LOADED = "/run/systemd/systemd-units-load"
"""systemd sets this file's timestamp to the start of its last unit load (`manager_ready` in src/core/manager.c)."""
UNITS = "/etc/systemd/system /usr/lib/systemd/system"


def all_read(units: str = UNITS, loaded: str = LOADED) -> str:
    """Return a shell command that succeeds when nothing in the directories `units` has changed since the time of `loaded`.

    The command also fails if `loaded` is missing, or is dated in the future because the clock was set back.
    """
    newer = f"find {units} -cnewer {loaded} -print -quit && find {loaded} -newermt now"
    return f'newer=$({newer}) && [ -z "$newer" ]'


class ActionModule(ActionBase):  # type: ignore[misc]
    """Take the arguments of `ansible.builtin.systemd_service`."""

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Any:
        """Run the module, without `daemon_reload` if the units are already loaded."""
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
