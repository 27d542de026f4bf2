"""Level B: judge an external PostgreSQL by what the LangFlow nodes saw of it. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from langflow_ha.controller.filters.connections import RUN_QUEUE
from langflow_ha.controller.filters.database import SESSION
from langflow_ha.controller.platforms import default_platform, platforms
from langflow_ha.controller.preflight.checks.databases import KIT_PER_NODE, KIT_PER_SITE
from langflow_ha.controller.preflight.checks.external_database import HOST
from langflow_ha.controller.preflight.model import Note, Problem, Vars, listing, whole
from langflow_ha.controller.preflight.specs import Specs

OLDEST = 15
OWN = "own"
SETUP = "database_setup"
HAND_OVER = "hand the SQL below to the database team"
LONGEST_KEEPALIVE_S = 600


def needed_connections(nodes: Iterable[Vars], specs: Specs) -> int:
    """Return the connections that these LangFlow nodes open under load."""
    options, total = specs.roles["langflow"]["main"], KIT_PER_SITE
    names = ("langflow_workers", "langflow_database_pool_size", "langflow_database_max_overflow")
    for node in nodes:
        workers, size, overflow = (whole(node.get(n, options[n].default)) or 0 for n in names)
        total += workers * (size + overflow + RUN_QUEUE) + KIT_PER_NODE
    return total


def _set_session(database: Vars, prefixes: str | tuple[str, ...] = "") -> list[str]:
    return [
        f"ALTER ROLE \"{database['user']}\" SET {key} = '{text}';"
        for key, (text, _) in SESSION.items()
        if key.startswith(prefixes)
    ]


def _unless_present(statement: str, rows: str) -> str:
    return f"SELECT $${statement}$$\n  WHERE NOT EXISTS (SELECT FROM {rows}) \\gexec"  # noqa: S608 - validated names


def setup_sql(database: Vars) -> str:
    """Return the psql script that prepares the server, or completes an earlier attempt."""
    user, name, vector = (f'"{database[key]}"' for key in ("user", "name", "vector_name"))
    create = f"OWNER {user} ENCODING 'UTF8' TEMPLATE template0"
    lines = [
        "-- Save this, and run it with psql -f as an administrator with CREATEDB and CREATEROLE.",
        "\\set ON_ERROR_STOP on",
        _unless_present(
            f"CREATE ROLE {user} LOGIN", f"pg_roles WHERE rolname = '{database['user']}'"
        ),
        f"\\password {user}",
        *_set_session(database),
        "-- Only a member of a role may create a database for it.",
        f"GRANT {user} TO CURRENT_USER;",
        *(
            _unless_present(
                f'CREATE DATABASE "{each}" {create}', f"pg_database WHERE datname = '{each}'"
            )
            for each in (database["name"], database["vector_name"])
        ),
    ]
    for each in (name, vector):
        lines += [
            f"\\connect {each}",
            f"GRANT CONNECT, TEMPORARY ON DATABASE {each} TO {user};",
            f"GRANT USAGE, CREATE ON SCHEMA public TO {user};",
        ]
    lines += [
        "-- This needs a superuser, or a managed service's administrator. On Azure, add vector to azure.extensions.",
        "CREATE EXTENSION IF NOT EXISTS vector;",
    ]
    return "\n".join(lines)


def switched(database: Vars, reported: Iterable[Vars]) -> Iterator[Problem]:
    """Reject another database than the deployed one. `reported` has the results of preflight_members."""
    keys = ("host", "port", "name", "vector_name")
    wanted = " ".join(str(database[key]) for key in keys) if database else OWN
    deployed = {result.get("members", {}).get("database", "") for result in reported}
    for place in sorted(deployed - {"", wanted}):
        where = "the kit's own PostgreSQL" if place == OWN else f'"{place}" (host, port, databases)'
        fix = "set the external_database variables and the groups back"
        if OWN not in (place, wanted):
            fix += "; if the database team has moved the data, run once with preflight_skip: [database_switch]"
        reason = f"the site's data is in {where}, and the kit does not move it to another database"
        yield Problem("database_switch", HOST, database.get("host", ""), reason, fix)


def _faults(
    name: str, seen: Vars, *, vector: bool, dumps: bool, backups: bool
) -> Iterator[tuple[str, str, str]]:
    """Yield the check, the reason and the fix of each fault of one database."""
    if "error" in seen:
        fix = (
            "check the name, the port, external_database_ca_file and secret_langflow_database_password. The server "
            f"needs TLS and a hostssl line in pg_hba.conf for each LangFlow node. For a new site, {HAND_OVER}"
        )
        yield SETUP, f"cannot log in: {seen['error']}", fix
        return
    version = f"the server is PostgreSQL {seen['version']}"
    if seen["version"] < OLDEST:
        yield "database_version", version, f"use version {OLDEST} or later"
    default = default_platform()
    platform = platforms().get(seen["codename"], default)
    # The kit installs the platform's pg_dump, which refuses a newer server.
    client = int(platform.postgresql or default.postgresql)
    if dumps and seen["version"] > max(client, seen["pg_dump"]):
        fix = (
            f"install postgresql-client-{seen['version']} on these nodes, from the PostgreSQL project's APT "
            "repository. Or set external_database_dumps: false, if the database team backs up the database"
        )
        yield "database_version", f"{version}, which the nodes' pg_dump cannot read", fix
    if backups and "backup" in platform.lacks:
        reason = f"{platform.name}'s restic is too old for backups"
        yield "os", reason, f"use {default.name} on LangFlow nodes"
    if seen["read_only"]:
        yield "database_primary", "the server takes no writes", "use the name of the primary"
    if seen["pooled"]:
        reason = (
            "a connection pooler answers. Transaction pooling breaks session locks and settings"
        )
        yield "database_pooler", reason, "use PostgreSQL's own port, or a plain TCP proxy"
    if seen["superuser"]:
        reason = "the login is a superuser, and the code of any flow can use it"
        yield "database_superuser", reason, "set external_database_user to an ordinary login"
    if seen["encoding"] != "UTF8":
        yield SETUP, f"{name} has the encoding {seen['encoding']}, not UTF8", HAND_OVER
    if not seen["may_create"]:
        reason = f"in {name}, the login needs TEMPORARY, and CREATE on public as its default schema"
        yield SETUP, reason, HAND_OVER
    if seen["foreign_table"]:
        reason = f"the table {seen['foreign_table']} in {name} belongs to another role"
        yield "database_owner", reason, "use a database that holds only this login's tables"
    if vector and not seen["vector"]:
        yield SETUP, f"{name} lacks the extension vector (pgvector)", HAND_OVER


def _risks(database: Vars, seen: Vars) -> Iterator[str]:
    if seen["privileges"]:
        yield (
            f"The login has {', '.join(seen['privileges'])}, and the code of any flow can use that on the whole "
            "server. The kit needs none of it: have the database team revoke it."
        )
    settings = seen["settings"]
    idle, interval, count = (settings[f"tcp_keepalives_{k}"] for k in ("idle", "interval", "count"))
    effects = {}
    if (seconds := idle + interval * count) > LONGEST_KEEPALIVE_S:
        effects["tcp_"] = f"A node that loses power keeps its locks for {seconds // 60} minutes."
    if not settings["lock_timeout"]:
        effects["lock_"] = "Requests wait for a lock without limit, and can use up the pools."
    if effects and not database.get("sets_limits"):
        yield " ".join([*effects.values(), "Run:", *_set_session(database, tuple(effects))])


def notes(database: Vars, probed: Mapping[str, Vars]) -> Iterator[Note]:
    """Warn once of each risk of a login that works."""
    answers = (seen for result in probed.values() for seen in result.get("databases", ()))
    risks = (risk for seen in answers if "error" not in seen for risk in _risks(database, seen))
    for risk in dict.fromkeys(risks):
        yield Note("external_database_user", database["user"], risk, "warning")


def problems(
    database: Vars, probed: Mapping[str, Vars], needed: int, *, dumps: bool
) -> Iterator[Problem]:
    """Yield each fault once, with the nodes that see it. `probed` has each node's result of preflight_database."""
    found: dict[tuple[str, str, str], dict[str, None]] = {}
    free, backups = needed, database.get("backups", dumps)
    for host, result in probed.items():
        if result.get("skipped") or result.get("unreachable"):
            continue
        answers = result.get("databases") or [{"error": result.get("msg", "no answer")}] * 2
        free = min(free, answers[0].get("free", needed))
        for key, seen in zip(("name", "vector_name"), answers, strict=True):
            for fault in _faults(
                database[key], seen, vector=key == "vector_name", dumps=dumps, backups=backups
            ):
                found.setdefault(fault, {})[host] = None
    for (check, reason, fix), hosts in found.items():
        yield Problem(check, HOST, database["host"], f"from {listing(hosts)}: {reason}", fix)
    if free < needed:
        yield Problem(
            "connections",
            HOST,
            database["host"],
            f"{free} connections are free for this login, and the site opens {needed} under load",
            "have max_connections or the CONNECTION LIMIT raised, or lower langflow_database_max_overflow",
        )
