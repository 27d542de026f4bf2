"""Print the options of the nodes' `python3 -m` entry points, and their exit codes for bad input.

interface.py runs this with the nodes' zip on PYTHONPATH. `keeper` is `langflow-ha-backup`, and `health` is the nodes' `langflow-ha`.
"""

from __future__ import annotations

import argparse
import contextlib
import io
import runpy
import sys
from collections.abc import Iterator
from unittest import mock

CHECK = "--check-config --config absent"
BAD_INPUT = {
    "exporter": CHECK,
    "failover": CHECK,
    "flows": "no-such-verb",
    "gpu": "--no-such-option",
    "health": "--config absent agent --check-config",
    "keeper": CHECK,
    "page": CHECK,
    "runs": CHECK,
    "ship": CHECK,
}


class Parsing(BaseException):
    """Raised to capture a program's argument parser before the program acts."""


def options(path: str, parser: argparse.ArgumentParser) -> Iterator[str]:
    yield path
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for name, inner in action.choices.items():
                yield from options(f"{path} {name}", inner)
        elif not isinstance(action, argparse._HelpAction):
            for flag in action.option_strings or ["<argument>"]:
                yield f"{path} {flag}{' VALUE' if action.nargs != 0 else ''}"
                yield from (f"{path} {flag} {choice}" for choice in action.choices or ())
                if str(action.default).startswith("/"):
                    yield f"{path} {flag} defaults to {action.default}"


def run(module: str, arguments: str) -> object:
    sys.argv = [module, *arguments.split()]
    with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
        try:
            runpy.run_module(module, run_name="__main__")
        except SystemExit as end:
            return end.code
    return 0


def stop(parser: argparse.ArgumentParser, *_: object) -> None:
    raise Parsing(parser)


def facts() -> Iterator[str]:
    for name, arguments in BAD_INPUT.items():
        module = f"langflow_ha.{name}"
        yield f"python3 -m {module} {arguments}: exit {run(module, arguments)}"
        try:
            with mock.patch.object(argparse.ArgumentParser, "parse_args", stop):
                run(module, arguments)
        except Parsing as parsing:
            yield from options(f"python3 -m {module}", parsing.args[0])


if __name__ == "__main__":
    print(*facts(), sep="\n")
