"""The kit's Python code: the controller's commands and the programs that run on the nodes.

The nodes get only the modules that `health_agent_sources` lists, packed into one zip archive.
"""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
"""Directory of the checkout: the package is always installed editable, next to roles and playbooks."""
