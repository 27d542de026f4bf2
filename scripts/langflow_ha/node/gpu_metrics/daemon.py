"""The main loop: query the GPUs, record the known cards and write the metrics."""

from __future__ import annotations

import argparse
import json
import time
from collections.abc import Callable, Sequence
from dataclasses import asdict
from pathlib import Path

from langflow_ha.node.gpu_metrics.cards import Answer, Card, learn, lines
from langflow_ha.node.gpu_metrics.smi import Smi, UnansweredError
from langflow_ha.node.lib import strict
from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.prometheus import page

_TIMEOUT = 10.0
"""Timeout in seconds. The driver needs several seconds to wake an idle card."""
_PULSE = 5.0
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""
_TICK = 1.0


def _known_cards(memory: Path) -> list[Card]:
    try:
        return list(strict.build(tuple[Card, ...], strict.read_json(memory)))
    except FileNotFoundError:
        return []
    except strict.ConfigError:
        aside = memory.replace(f"{memory}.damaged")
        print(f"The list of known cards is damaged and is kept as {aside}.", flush=True)
        return []


class Recorder:
    """A metrics writer that saves the known cards, so that a missing card is still reported after a reboot."""

    def __init__(self, ask: Callable[[], Answer], textfile: Path, memory: Path) -> None:
        self._ask = ask
        self._textfile = textfile
        self._memory = memory
        self._known = _known_cards(memory)
        self._said = ""

    def record(self) -> str:
        """Query once, write the metrics, and return the text for `systemctl status`."""
        answer: Answer | None = None
        try:
            answer = self._ask()
            status = f"{sum(map(bool, answer.values()))} of {len(learn(self._known, answer))} cards answer"
        except UnansweredError as error:
            status = str(error)
        known = learn(self._known, answer or {})
        if known != self._known:
            write_atomically(self._memory, json.dumps([asdict(card) for card in known]))
            self._known = known
        write_atomically(self._textfile, page(lines(known, answer)).decode())
        if status != self._said:
            print(status, flush=True)
            self._said = status
        return status


def main(argv: Sequence[str] | None = None) -> int:
    """Run the daemon until SIGTERM or SIGINT; returns the exit code."""
    parser = argparse.ArgumentParser(prog="langflow-ha-gpu", description="Writes metrics of GPUs.")
    parser.add_argument("--command", default="nvidia-smi", help="path to nvidia-smi")
    parser.add_argument("--textfile", type=Path, required=True, help="metrics file to write")
    parser.add_argument("--memory", type=Path, required=True, help="state file of known GPUs")
    parser.add_argument("--interval", type=float, default=15.0, help="seconds between queries")
    options = parser.parse_args(argv)
    loop = Loop()
    recorder = Recorder(Smi(options.command, _TIMEOUT).ask, options.textfile, options.memory)
    due, status = 0.0, ""

    def step() -> str:
        nonlocal due, status
        if boottime() >= due:
            due = boottime() + options.interval
            status = recorder.record()
        else:
            time.sleep(_TICK)
        return status

    loop.run(step, _PULSE)
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
