"""Print each flow whose ID is a user's. `site.yml` runs it with LangFlow's interpreter and settings."""

import os
from contextlib import closing

import psycopg2

QUERY = """
SELECT flow.id, flow.name, owner.username, other.username
FROM flow JOIN "user" other USING (id) LEFT JOIN "user" owner ON owner.id = flow.user_id ORDER BY 1
"""


def main() -> None:
    """An empty database has no such flow."""
    with closing(psycopg2.connect(os.environ["LANGFLOW_DATABASE_URL"])) as connection:
        cursor = connection.cursor()
        cursor.execute("SET statement_timeout = 5000; SELECT to_regclass('flow')")
        if cursor.fetchall() != [(None,)]:
            cursor.execute(QUERY)
            for id_, name, owner, other in cursor:
                print(f"the flow {name!r} ({id_}) of {owner!r} can read the files of {other!r}")


if __name__ == "__main__":
    main()
