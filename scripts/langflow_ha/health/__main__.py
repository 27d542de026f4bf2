"""Entry point of the node command, `python3 -m langflow_ha.health`."""

import sys

from langflow_ha.health.cli import main

if __name__ == "__main__":
    sys.exit(main())
