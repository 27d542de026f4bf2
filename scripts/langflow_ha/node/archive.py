"""Build `langflow-ha-node`, the one file that holds the nodes' code. This module runs on the controller."""

import hashlib
import re
from base64 import b64encode
from collections.abc import Iterable
from pathlib import Path

from langflow_ha.inside.archive import zipped
from langflow_ha.node.programs import PROGRAMS

SCRIPTS = Path(__file__).parents[2]
_NAMED = re.compile(r'(?:from |import |")(langflow_ha[\w.]+)(?: import (\([^)]*\)|.*))?')
_COMMENT = re.compile(r'\A""".*?"""|^[ \t]*(?:#[^\n]*)?\n', re.MULTILINE | re.DOTALL)


def pack(scripts: Path = SCRIPTS) -> bytes:
    """Return the executable zip."""
    packages = (scripts / "langflow_ha" / name for name in ("node", "inside"))
    return _executable((file for package in packages for file in package.rglob("*.py")), scripts)


def as_source(program: str, *arguments: str) -> str:
    """Return text for `python3 -` that runs a program from a copy of its part of the archive, in memory.

    `arguments` precede those of the command line, and no process list shows them.
    """
    part = _executable({SCRIPTS / "langflow_ha/node/programs.py", *sources(program)}, SCRIPTS)
    return f"""import base64, runpy, sys, tempfile
sys.argv[1:1] = {[program, *arguments]!r}
archive = tempfile.TemporaryFile(dir="/dev/shm", buffering=0)
archive.write(base64.b64decode({b64encode(part)!r}))
runpy.run_path(f"/proc/self/fd/{{archive.fileno()}}", run_name="__main__")
"""


def _executable(files: Iterable[Path], scripts: Path) -> bytes:
    entry = scripts / "__main__.py"
    shebang = entry.read_bytes().splitlines(keepends=True)[0]
    return zipped({str(file.relative_to(scripts)): file for file in [entry, *files]}, shebang)


def sources(program: str, scripts: Path = SCRIPTS) -> set[Path]:
    """Return the files that a program imports, directly or not."""
    found: set[Path] = set()
    names = [f"langflow_ha.{PROGRAMS[program]}"]
    while names:
        name = names.pop()
        path = scripts / name.replace(".", "/")
        file = path / "__init__.py" if path.is_dir() else path.with_suffix(".py")
        # The archive's top package is empty.
        if "." not in name or file in found or not file.is_file():
            continue
        found.add(file)
        names.append(name.rpartition(".")[0])
        for module, members in _NAMED.findall(file.read_text("utf-8")):
            names += [module, *(f"{module}.{word}" for word in re.findall(r"\w+", members))]
    return found


def checksum(program: str, scripts: Path = SCRIPTS) -> str:
    """Hash a program's own code, so that other programs, comment lines and a module's docstring restart nothing."""
    texts = (file.read_text("utf-8") for file in sorted(sources(program, scripts)))
    return hashlib.sha256("".join(_COMMENT.sub("", text) for text in texts).encode()).hexdigest()
