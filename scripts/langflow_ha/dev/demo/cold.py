"""Records how long a demo took that started without a lab and without artefacts."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Sequence
from dataclasses import asdict, dataclass

from langflow_ha import DATA
from langflow_ha.controller.bundle import artefacts

FILE = DATA / ".lab" / "logs" / "cold-demos.jsonl"
"""Outside the lab's directory, so that it outlives `make demo-down`."""


@dataclass(frozen=True, slots=True)
class ColdDemo:
    """One demo from nothing to its last answer."""

    ended: float
    seconds: float
    passed: bool
    steps: dict[str, float]


def is_cold(lab: str) -> bool:
    """Tell whether a demo would have to create this lab and build every artefact."""
    built = any(artefacts.DIRECTORY.glob("*.sha256"))
    return not built and not (DATA / ".lab" / lab / "lab.json").exists()


def add(times: Sequence[tuple[str, float]], *, passed: bool) -> None:
    """Append a demo with these steps."""
    demo = ColdDemo(time.time(), sum(took for _, took in times), passed, dict(times))
    FILE.parent.mkdir(parents=True, exist_ok=True)
    with FILE.open("a", encoding="utf-8") as stream:
        stream.write(f"{json.dumps(asdict(demo))}\n")


def read() -> list[ColdDemo]:
    """Return the recorded demos, oldest first, without lines that a crash truncated."""
    demos = []
    for line in FILE.read_text("utf-8").splitlines() if FILE.exists() else ():
        with contextlib.suppress(ValueError, TypeError):
            demos.append(ColdDemo(**json.loads(line)))
    return demos
