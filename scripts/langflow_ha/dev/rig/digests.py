"""`make digests`: record the source of the functions that the patches need, in each release that the kit is tested with."""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
from pathlib import Path

from langflow_ha.controller.bundle import digests
from langflow_ha.inside.core.patch import discover
from langflow_ha.inside.core.targets import Reader

TESTED = ("1.12.8", "1.13.0", "1.13.1rc0", "1.14.0.dev7")


def reader(site_packages: Path) -> Reader:
    """Read the files of an installed release."""
    return lambda name: file.read_bytes() if (file := site_packages / name).is_file() else None


def main() -> None:
    """Download only LangFlow's own two wheels of each release."""
    known: dict[str, dict[str, str]] = {name: {} for name in sorted(digests.needed(discover()))}
    for version in TESTED:
        with tempfile.TemporaryDirectory() as directory:
            uv = [str(Path(sys.executable).with_name("uv")), "--quiet", "pip", "install"]
            options = ["--python", sys.executable, "--no-deps", "--no-build", "--target", directory]
            subprocess.run(
                [*uv, *options, f"langflow-base=={version}", f"lfx=={version}"], check=True
            )
            for name, digest in digests.of_release(known, reader(Path(directory))).items():
                known[name][version] = digest
    lines = ",\n".join(f"  {json.dumps(name)}: {json.dumps(of)}" for name, of in known.items())
    digests.FILE.write_text(f"{{\n{lines}\n}}\n", "utf-8")


if __name__ == "__main__":
    main()
