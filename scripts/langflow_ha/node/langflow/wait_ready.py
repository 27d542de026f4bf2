"""Wait until LangFlow on this node is ready: ``/health_check`` answers 200.

``/health`` is not used, because it returns 200 even when LangFlow is broken. A TCP check is not enough
either, because gunicorn binds the port long before the application is ready.

Inside the unit, the script exits when LangFlow does. systemd would otherwise wait for the script to finish
before it restarts LangFlow.
Exit codes: 0 ready, 1 not ready in time or the process (``MAINPID``) has exited (the last response is printed).
"""

import argparse
import os
import sys
import time
from collections.abc import Callable

from langflow_ha.node.lib.http_client import request
from langflow_ha.node.lib.members import url_host


def look(host: str, port: int, timeout: float) -> tuple[bool, str]:
    """Send one health check and return (ready, response or error); the timeout is in seconds."""
    try:
        status, body = request("GET", f"http://{url_host(host)}:{port}/health_check", timeout)
    except OSError as error:
        return False, f"{type(error).__name__}: {error}"
    return status == 200, f"HTTP {status} {body[:300].decode('utf-8', 'replace').strip()}"


def lives(process: int) -> bool:
    """Return whether a process of this user exists."""
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return False
    return True


def wait(
    ask: Callable[[], tuple[bool, str]],
    seconds: float,
    *,
    alive: Callable[[], bool] = lambda: True,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> tuple[bool, str]:
    """Poll every 0.5 s until ready, not ``alive`` or ``seconds`` have passed; return the last result."""
    end = clock() + seconds
    while True:
        ready, seen = ask()
        if ready or clock() >= end:
            return ready, seen
        if not alive():
            return False, f"LangFlow has ended; {seen}"
        sleep(0.5)


def main() -> int:
    """Read host, port and PID from the service's environment, wait, and print the result."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--wait", type=float, default=300, metavar="SECONDS")
    parser.add_argument(
        "--timeout", type=float, default=5, metavar="SECONDS", help="timeout per request"
    )
    options = parser.parse_args()
    host, port = os.environ["LANGFLOW_HOST"], int(os.environ["LANGFLOW_PORT"])
    process = int(os.environ.get("MAINPID", "0"))
    start = time.monotonic()
    ready, seen = wait(
        lambda: look(host, port, options.timeout),
        options.wait,
        alive=lambda: not process or lives(process),
    )
    took = time.monotonic() - start
    if ready:
        print(f"ready after {took:.1f} s: {seen}")
        return 0
    print(f"not ready after {took:.0f} s; last seen at {host}:{port}: {seen}", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
