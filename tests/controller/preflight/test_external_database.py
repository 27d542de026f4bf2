"""What preflight says about a real external PostgreSQL, and about a change of the database."""

import pytest
from langflow_ha.controller.preflight import external_database as judge

from roles.preflight.library.preflight_database import probe
from tests.support.company_database import PASSWORD
from tests.support.real_postgresql import query

pytest_plugins = ["tests.support.company_database"]
ROLE = 'ALTER ROLE "Lang-Flow"'
NO_VECTOR = "from n1, n2: kb lacks the extension vector (pgvector)"


def reasons(company, seen=None, dumps=False, **changes):
    server = company.database | {"host": "127.0.0.1"} | changes
    result = {
        "databases": [probe(server, server[key]) | (seen or {}) for key in ("name", "vector_name")]
    }
    probed = {"n1": result, "n2": result, "n3": {"skipped": True}}
    return [problem.reason for problem in judge.problems(server, probed, 50, dumps=dumps)]


@pytest.mark.parametrize("method", ["md5", "scram-sha-256"])
def test_the_printed_sql_prepares_the_server(company, method):
    query(company.admin(), f"SET password_encryption = %s; {ROLE} PASSWORD %s", (method, PASSWORD))
    assert reasons(company) == [NO_VECTOR]


@pytest.mark.parametrize(
    ("change", "undo", "reason"),
    [
        ("SUPERUSER", "NOSUPERUSER", "is a superuser"),
        ("CONNECTION LIMIT 9", "CONNECTION LIMIT -1", "9 connections are free"),
        ("SET search_path = other", "RESET search_path", "CREATE on public"),
        (
            "SET default_transaction_read_only = on",
            "RESET default_transaction_read_only",
            "no writes",
        ),
    ],
)
def test_an_unfit_login_is_refused(company, change, undo, reason):
    query(company.admin(), f"{ROLE} {change}")
    try:
        assert reason in " ".join(reasons(company))
    finally:
        query(company.admin(), f"{ROLE} {undo}")


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"password": "wrong"}, "password authentication failed"),
        ({"host": "localhost"}, "not valid for 'localhost'"),
        ({"name": "absent"}, '"absent" does not exist'),
        ({"name": "postgres"}, "not UTF8"),
        ({"seen": {"version": 14}}, "PostgreSQL 14"),
        ({"seen": {"version": 18}, "dumps": True}, "pg_dump cannot read"),
        ({"seen": {"pooled": True}}, "pooler"),
    ],
)
def test_an_unfit_server_is_refused(company, changes, reason):
    assert reason in " ".join(reasons(company, **changes))


@pytest.mark.parametrize("deployed", ["", "own", "db 5432 a b", "db 5432 other b"])
def test_a_deployed_site_keeps_its_database(deployed):
    reported = [{"members": {"database": deployed}}, {"unreachable": True}]
    external = {"host": "db", "port": 5432, "name": "a", "vector_name": "b"}
    assert any(judge.switched({}, reported)) == deployed.startswith("db")
    assert any(judge.switched(external, reported)) == (deployed in ("own", "db 5432 other b"))
