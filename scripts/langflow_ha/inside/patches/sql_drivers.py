"""Let the SQL components reach the usual databases by their plain URLs."""

import sys
from functools import partial
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

# Scheme -> the driver that SQLAlchemy expects for it, and the dialect to use without that one.
SCHEMES = {
    "mysql": ("MySQLdb", "mysql.pymysql"),
    "mariadb": ("MySQLdb", "mariadb.pymysql"),
    "mssql": ("pyodbc", "mssql.pymssql"),
    "oracle": ("cx_Oracle", "oracle.oracledb"),
    "postgres": ("", "postgresql.psycopg2"),
    "sqlserver": ("", "mssql.pymssql"),
}
NO_DRIVER = (
    "This site has no driver for {scheme}:// ({error}). Start the URL with postgresql://, mysql://, mariadb://,"
    " mssql:// or oracle://, or ask an operator to add the driver to langflow_extra_requirements."
)


class DebianDrivers:
    """Finds the drivers that the role installs with apt. In the lock, they would outdate every site's bundle."""

    @staticmethod
    def find_spec(name: str, *_: object) -> ModuleSpec | None:
        ours = name in ("pymysql", "pymssql")
        return PathFinder.find_spec(name, ["/usr/lib/python3/dist-packages"]) if ours else None


def load_driver(call: Call, url: str) -> None:
    """Each SQL component has its URL checked before it connects."""
    from sqlalchemy import make_url
    from sqlalchemy.dialects import registry
    from sqlalchemy.exc import NoSuchModuleError

    scheme = url.partition("://")[0]
    expected, dialect = SCHEMES.get(scheme, ("", ""))
    if dialect and not (expected and find_spec(expected)):
        # The check allows the options of the driver that the URL names.
        call(url=url.replace(scheme, dialect.replace(".", "+"), 1))
        registry.impls[scheme] = partial(registry.load, dialect)
    else:
        call()
    parsed = make_url(url)
    try:
        found = parsed.get_dialect()
        # Another package's dialect may lack this method.
        if found.__module__.startswith("sqlalchemy."):
            found.import_dbapi()
    except (ImportError, NoSuchModuleError) as error:
        raise ValueError(NO_DRIVER.format(scheme=parsed.drivername, error=error)) from error


def add_drivers(_module: ModuleType) -> None:
    """The finder is last, so a driver in the site's own packages wins."""
    sys.meta_path.append(DebianDrivers)


def use_tls(module: ModuleType) -> None:
    """The event also reaches the dialect of mariadb://, which is a subclass."""
    from sqlalchemy import event

    from langflow_ha.inside.components import mysql_tls

    event.listen(module.MySQLDialect_pymysql, "do_connect", mysql_tls.connect)


def fetch_first(call: Call, fetch: str) -> Any:
    """Fetch a cursor's rows before the commit, which discards them with SQL Server's drivers."""
    from sqlalchemy.engine.result import IteratorResult, SimpleResultMetaData

    if fetch != "cursor":
        return call()
    rows = call(fetch="all")
    columns = SimpleResultMetaData(list(rows[0]) if rows else [])
    return IteratorResult(columns, (tuple(row.values()) for row in rows))


PATCHES = [
    Patch(
        target="lfx.utils.ssrf_protection",
        wraps={"validate_connector_database_url_for_ssrf": load_driver},
        needs=("sqlalchemy.util.langhelpers:PluginLoader.impls",),
        kind="convenience",
        reason="The SQL components would find no driver for mysql://, mssql://, oracle:// or postgres://.",
        apply=add_drivers,
    ),
    Patch(
        target="sqlalchemy.dialects.mysql.pymysql",
        needs=("MySQLDialect_pymysql", "sqlalchemy.engine.events:DialectEvents.do_connect"),
        kind="convenience",
        reason="PyMySQL would use no TLS by default, and clear text instead of a demanded check.",
        apply=use_tls,
    ),
    Patch(
        target="langchain_community.utilities.sql_database",
        wraps={"SQLDatabase._execute": fetch_first},
        needs=(
            "sqlalchemy.engine.result:IteratorResult",
            "sqlalchemy.engine.result:SimpleResultMetaData",
        ),
        kind="convenience",
        reason="SQL Database would read its rows after the commit, and fail an INSERT that it has committed.",
    ),
]
