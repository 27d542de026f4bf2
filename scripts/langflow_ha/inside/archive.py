"""Pack this package into one file, which a node replaces atomically and which keeps no deleted module."""

import io
import zipfile
from collections.abc import Collection, Mapping
from pathlib import Path

PACKAGE = Path(__file__).parent
NAME = "langflow_ha_runtime.zip"


def pack(package: Path = PACKAGE, without: Collection[str] = ()) -> bytes:
    """Return a reproducible zip of the sources. `without` names patches to leave out, for tests and benchmarks."""
    left_out = {package / f"patches/{name}.py" for name in without}
    if unknown := sorted(path.stem for path in left_out if not path.exists()):
        raise ValueError(f"there is no patch named {', '.join(unknown)}")
    files = set(package.rglob("*.py")) - left_out
    return zipped({f"langflow_ha/inside/{file.relative_to(package)}": file for file in files})


def zipped(files: Mapping[str, Path], prefix: bytes = b"") -> bytes:
    """Return the same zip on every controller: sorted, uncompressed, and with fixed times."""
    buffer = io.BytesIO()
    buffer.write(prefix)
    with zipfile.ZipFile(buffer, "w") as archive:
        archive.writestr(zipfile.ZipInfo("langflow_ha/__init__.py"), b"")
        for name, file in sorted(files.items()):
            archive.writestr(zipfile.ZipInfo(name), file.read_bytes())
    return buffer.getvalue()
