"""The kit's own lines."""

import json
import sys


def log(message: str, part: str = "run queue") -> None:
    """Write to the journal in LangFlow's format, whatever its log level."""
    print(json.dumps({"event": f"{part}: {message}", "level": "warning"}), file=sys.stderr)
