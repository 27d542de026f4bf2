"""Name the rows whose files are not in LangFlow's storage, at the end of a restore."""

from __future__ import annotations

from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import live
from langflow_ha.node.backup.sources import Files
from langflow_ha.node.lib import missing_files

ADVICE = (
    "These rows have no content. Restore the files from another time (restore_what=files with restore_at or restore_backup), "
    "or ask the users to delete the files and upload them again."
)


def _find(catalog: Catalog) -> dict[str, list[str]]:
    database = catalog.config.database
    server = live(database, catalog.run)
    return missing_files.without_file(
        lambda: server.lines(
            f"{missing_files.SETTINGS}; {missing_files.ROWS}", database.application
        ),
        Files(catalog.config, catalog.run).listing,
    )


def report(catalog: Catalog) -> list[str]:
    """Return the report for the catalog's LangFlow and its tenants. One that cannot be read does not hide the others."""
    files, errors = {}, {}
    for one in (catalog, *map(catalog.of, catalog.config.tenants)):
        try:
            files[one.config.tenant] = _find(one)
        except (BackupError, ValueError) as error:
            errors[one.config.tenant] = str(error)
    return list(missing_files.lines(files, errors, ADVICE, shown=None))
