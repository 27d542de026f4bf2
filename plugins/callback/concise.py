"""Ansible's default output without the tasks that have nothing to report.

Ansible's own `display_ok_hosts = false` also hides messages and warnings, keeps every include and retry, and
ignores -v.
"""

from __future__ import annotations

import time
from typing import Any

from ansible import constants
from ansible.plugins.callback.default import CallbackModule as Default

DOCUMENTATION = """
name: concise
type: stdout
short_description: Shows plays, changes, messages, warnings and failures
description:
  - With -v, the output is that of the default callback.
extends_documentation_fragment:
  - default_callback
  - result_format_callback
"""

SILENCE_S = 30
"""After this long without output, the next task's name is shown."""


def _has_message(result: Any) -> bool:
    action = result.task.action.rpartition(".")[2]
    if action == "assert":
        return "success_msg" in result.task.args and not result.task.args.get("quiet")
    return bool(action == "debug")


class CallbackModule(Default):  # type: ignore[misc]
    """Provide the callback plugin under the class name that Ansible requires."""

    CALLBACK_NAME = "concise"

    def __init__(self) -> None:
        super().__init__()
        self._verbose = self._display.verbosity > 0
        self._message = False
        self._shown_play = ""
        # The number of the first attempt depends on the release of ansible-core.
        self._waiting: set[str] = set()
        self._shown_at = time.monotonic()
        # Many plays name groups that only a handler creates. In ansible.cfg, this setting would also hide a misspelled
        # --limit, which Ansible has checked by now.
        if not self._verbose and constants.HOST_PATTERN_MISMATCH == "warning":
            constants.HOST_PATTERN_MISMATCH = "ignore"

    def get_option(self, name: str, *arguments: Any, **options: Any) -> Any:
        if not self._verbose and name in ("display_ok_hosts", "display_skipped_hosts"):
            return self._message
        return super().get_option(name, *arguments, **options)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._play = play
        if self._verbose:
            super().v2_playbook_on_play_start(play)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        super().v2_playbook_on_task_start(task, is_conditional)
        self._waiting.clear()
        if self._verbose:
            return
        # A play whose tasks are all skipped stays hidden, or a preview would print "Stop LangFlow".
        if not task.when:
            self._show_play()
        if self._play_is_shown() and time.monotonic() - self._shown_at > SILENCE_S:
            self._print_task_banner(task)

    def _play_is_shown(self) -> bool:
        return bool(self._play.get_name().strip() == self._shown_play)

    def _show_play(self) -> None:
        if not (self._verbose or self._play_is_shown()):
            self._shown_play, self._shown_at = self._play.get_name().strip(), time.monotonic()
            self._display.display(f"PLAY [{self._shown_play}]")

    def _print_task_banner(self, task: Any) -> None:
        self._show_play()
        self._shown_at = time.monotonic()
        super()._print_task_banner(task)

    def _on_ok(self, result: Any, show: Any) -> None:
        self._show_play()
        self._message = _has_message(result)
        if self._verbose or self._message or result.is_changed():
            show(result)
        else:
            self._handle_warnings(result.result)
        self._message = False

    def v2_runner_on_ok(self, result: Any) -> None:
        self._on_ok(result, super().v2_runner_on_ok)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self._on_ok(result, super().v2_runner_item_on_ok)

    def v2_runner_on_skipped(self, result: Any) -> None:
        super().v2_runner_on_skipped(result)
        self._handle_warnings(result.result)

    def v2_runner_retry(self, result: Any) -> None:
        self._show_play()
        line = f"waiting: [{self.host_label(result)}] {result.task_name}"
        if self._verbose:
            super().v2_runner_retry(result)
        elif line not in self._waiting or time.monotonic() - self._shown_at > SILENCE_S:
            self._waiting.add(line)
            self._shown_at = time.monotonic()
            self._display.display(line)

    def v2_playbook_on_include(self, included_file: Any) -> None:
        self._show_play()
        if self._verbose:
            super().v2_playbook_on_include(included_file)

    def v2_playbook_on_no_hosts_matched(self) -> None:
        if self._verbose:
            super().v2_playbook_on_no_hosts_matched()
