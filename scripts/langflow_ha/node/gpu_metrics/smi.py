"""Run `nvidia-smi`, which can hang forever on a broken card."""

from __future__ import annotations

import subprocess

from langflow_ha.node.gpu_metrics.cards import QUERY, Answer, parse


class UnansweredError(Exception):
    """`nvidia-smi` gave no usable output; the message says why."""


class Smi:
    """A runner for `nvidia-smi` that starts no new process while an earlier one survives SIGKILL."""

    def __init__(self, command: str, timeout: float) -> None:
        self._command = [command, f"--query-gpu={QUERY}", "--format=csv,nounits"]
        self._timeout = timeout
        self._stuck: subprocess.Popen[str] | None = None

    def ask(self) -> Answer:
        """Return each card's values, or raise `UnansweredError`."""
        if self._stuck and self._stuck.poll() is None:
            raise UnansweredError("nvidia-smi hangs, and cannot be ended")
        self._stuck = None
        try:
            process = subprocess.Popen(
                self._command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
            )
        except OSError as error:
            raise UnansweredError(str(error)) from None
        try:
            # Ignore the exit code: healthy cards are still printed when one is lost.
            output, _ = process.communicate(timeout=self._timeout)
            return parse(output)
        except subprocess.TimeoutExpired:
            process.kill()
            self._stuck = process
            raise UnansweredError(f"nvidia-smi did not answer within {self._timeout:g} s") from None
        except ValueError as error:
            raise UnansweredError(str(error)) from None
