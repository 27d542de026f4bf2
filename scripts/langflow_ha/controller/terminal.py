"""Console output of the controller's commands."""

from __future__ import annotations

import os

from rich.console import Console

# A pipe or a log has no width, so rich would assume 80 columns and truncate the tables.
LOG_COLUMNS = 120


def console(fewest_columns: int = 0) -> Console:
    """Return a console as wide as the terminal, or 120 columns for a log, and at least `fewest_columns` wide."""
    found = Console(highlight=False)
    if not found.is_terminal and "COLUMNS" not in os.environ:
        found.width = LOG_COLUMNS
    found.width = max(found.width, fewest_columns)
    return found
