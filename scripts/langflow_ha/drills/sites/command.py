"""Run `langflow-ha sites` as an operator does."""

from __future__ import annotations

import asyncio
import shlex
import sys
from pathlib import Path

from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.engine import Say

PROGRAM = (sys.executable, "-P", "-u", "-c", "from langflow_ha.cli import main; main()")
TIMEOUT_S = 1800.0


class CommandError(Exception):
    """The command failed or timed out. The message has its last line."""


def arguments(action: str, site: Site, confirm: str, vault: Path | None = None) -> list[str]:
    """Return the arguments of `langflow-ha` for a switchover, a failover or a rejoin."""
    words = ["sites", action, "--inventory", str(site.inventory), "--confirm", confirm]
    return [*words, "--vault-password-file", str(vault)] if vault else words


async def run(words: list[str], say: Say) -> None:
    """Run `langflow-ha` and show its lines; raises CommandError."""
    shown, last = shlex.join(["langflow-ha", *words]), ""
    say(shown)
    process = await asyncio.create_subprocess_exec(
        *PROGRAM,
        *words,
        stdin=asyncio.subprocess.DEVNULL,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
    )
    try:
        async with asyncio.timeout(TIMEOUT_S):
            while process.stdout and (line := await process.stdout.readline()):
                last = line.decode(errors="replace").strip() or last
                say(f"  {line.decode(errors='replace').rstrip()}")
            code = await process.wait()
    except TimeoutError:
        raise CommandError(f"{words[1]} did not end within {TIMEOUT_S:g} s: {last}") from None
    finally:
        if process.returncode is None:
            process.terminate()
            await process.wait()
            say(f"NOT finished; run it again: {shown}")
    if code:
        raise CommandError(f"{words[1]} failed with exit code {code}: {last}")
