"""Parse in a process of its own, which has limits and no secrets, and whose crash harms nobody."""

import gc
import json
import os
import resource
import signal
import subprocess
import sys
from contextlib import suppress
from dataclasses import asdict
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Any

from langflow_ha.inside.documents import model
from langflow_ha.inside.documents.model import NotReadError, Request, TooLargeError, UnreadableError

NICENESS = 5
# On a node, this is a descriptor of the archive with which LangFlow has started.
_ROOT = Path(__file__).parents[3]
_START = f"import sys; sys.path.insert(0, sys.argv[1]); from {__name__} import main; main()"
_TYPES: dict[str, Any] = {
    "datetime": datetime.fromisoformat,
    "time": time.fromisoformat,
    "timedelta": lambda seconds: timedelta(seconds=seconds),
}


def _tagged(value: datetime | time | timedelta) -> dict[str, object]:
    plain = value.total_seconds() if isinstance(value, timedelta) else value.isoformat()
    return {"": [type(value).__name__, plain]}


def _untagged(found: dict[str, Any]) -> Any:
    """No column has an empty name."""
    return _TYPES[found[""][0]](found[""][1]) if "" in found else found


def main() -> None:
    """Read the file from standard input, and write the answer."""
    from langflow_ha.inside.documents import formats

    # Collections would take a tenth of a workbook's time.
    gc.disable()
    os.nice(NICENESS)
    with suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000")
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    resource.setrlimit(resource.RLIMIT_DATA, (model.MEMORY_BYTES, model.MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (model.CPU_SECONDS, model.CPU_SECONDS + 1))
    # A library must not be able to print into the answer.
    with os.fdopen(os.dup(1), "wb") as out:
        os.dup2(2, 1)
        try:
            found = formats.read(sys.stdin.buffer.read(), Request(**json.loads(sys.argv[2])))
            answer = json.dumps({"result": found}, default=_tagged, ensure_ascii=False)
        except MemoryError:
            answer = json.dumps({"error": str(TooLargeError(model.MEMORY))})
        except UnreadableError as error:
            answer = json.dumps({"error": str(error)})
        out.write(answer.encode(errors="replace"))
    # Freeing millions of cells takes long.
    os._exit(0)


def parse(content: bytes, request: Request) -> bytes:
    """Return the answer for `result`. Raises NotReadError if another attempt may give one."""
    try:
        done = subprocess.run(
            [sys.executable, "-I", "-c", _START, _ROOT, json.dumps(asdict(request))],
            input=content,
            capture_output=True,
            env={},
            pass_fds=[int(_ROOT.name)] if _ROOT.parent == Path("/proc/self/fd") else [],
            timeout=model.CLOCK_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        limit = f"the limit of {model.CLOCK_SECONDS} s"
        raise NotReadError(f"it took longer than {limit}. Try again, or split it.") from None
    if not done.returncode:
        return done.stdout
    if done.returncode == -signal.SIGXCPU:
        error = TooLargeError(f"{model.CPU_SECONDS} s of CPU time")
    elif b"memory allocation" in done.stderr:
        error = TooLargeError(model.MEMORY)
    else:
        said = done.stderr.decode(errors="replace").strip().rpartition("\n")[2][:200]
        raise NotReadError(
            f"the reader has stopped ({said or f'status {done.returncode}'}). Try again, or save it again."
        )
    return json.dumps({"error": str(error)}).encode()


def result(answer: bytes) -> Any:
    """Return what `formats.read` has returned, or raise its error."""
    found = json.loads(answer, object_hook=_untagged)
    if "error" in found:
        raise UnreadableError(found["error"])
    return found["result"]
