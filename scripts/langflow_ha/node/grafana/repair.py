"""Set aside a damaged database before Grafana starts. Grafana makes a new one, with the kit's dashboards and data sources."""

import sqlite3
import sys
from contextlib import closing
from pathlib import Path


def is_damaged(file: Path) -> bool:
    """Check the database. Other errors, such as a lock, are raised."""
    try:
        with closing(sqlite3.connect(file)) as database:
            return database.execute("PRAGMA quick_check").fetchall() != [("ok",)]
    except sqlite3.DatabaseError as error:
        if error.sqlite_errorcode & 0xFF in (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB):
            return True
        raise


def repair(file: Path) -> None:
    """Rename a damaged database, with its journal. An earlier one stays, because it may have more dashboards."""
    if file.exists() and is_damaged(file):
        prefix, number = "damaged", 1
        while file.with_name(f"{prefix}-{file.name}").exists():
            number += 1
            prefix = f"damaged{number}"
        for part in (*file.parent.glob(f"{file.name}-*"), file):
            part.rename(part.with_name(f"{prefix}-{part.name}"))
        print(f"{file} was damaged and is kept as {prefix}-{file.name}")


if __name__ == "__main__":
    repair(Path(sys.argv[1]))
