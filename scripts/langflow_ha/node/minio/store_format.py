"""Set aside a torn format.json before MinIO starts. Usage: langflow-ha-node store-format DRIVE...

MinIO never uses a drive with such a file. Without the file, it formats the drive from the other members and heals it.
"""

import json
import sys
from pathlib import Path


def set_aside_if_torn(drive: Path) -> None:
    """Rename the drive's format.json unless it is valid JSON."""
    path = drive / ".minio.sys" / "format.json"
    try:
        json.loads(path.read_text("utf-8"))
    except OSError:
        return  # A new or failed drive, which MinIO handles.
    except ValueError:
        print(f"{path} is damaged; kept as {path.replace(path.with_suffix('.damaged'))}")


if __name__ == "__main__":
    for name in sys.argv[1:]:
        set_aside_if_torn(Path(name))
