"""A stub for LangFlow's key migration script, which is in none of its packages.

It has the same options, refusal and summary, but covers only the values that the scenario stores.
"""

import argparse
import re

from cryptography.fernet import Fernet, InvalidToken
from langflow.services.auth.utils import ensure_fernet_key
from sqlalchemy import create_engine, text

COLUMNS = {"variable": "value", "apikey": "api_key", "mcp_server": "config"}

parser = argparse.ArgumentParser()
for name in ("config-dir", "database-url", "old-key", "new-key"):
    parser.add_argument(f"--{name}", required=True)
parser.add_argument("--dry-run", action="store_true")
options = parser.parse_args()
old, new = (Fernet(ensure_fernet_key(key)) for key in (options.old_key, options.new_key))


def reencrypt(token: re.Match[str]) -> str:
    try:
        return new.encrypt(old.decrypt(token[0])).decode()
    except InvalidToken:
        print("Error: a value has another key")
        raise SystemExit(1) from None


with create_engine(options.database_url).connect() as database:
    if database.scalar(text("SELECT 1 FROM job WHERE status IN ('queued', 'in_progress')")):
        print("Error: there are unfinished jobs")
        raise SystemExit(1)
    for table, column in COLUMNS.items():
        select = text(f"SELECT id, {column}::text FROM {table} WHERE {column} IS NOT NULL")
        update = text(f"UPDATE {table} SET {column} = :value WHERE id = :id")
        for id_, value in database.execute(select).all():
            changed = re.sub(r"gAAAAA[\w=-]+", reencrypt, value)
            if not options.dry_run:
                database.execute(update, {"id": id_, "value": changed})
    database.commit()
print("0 failures")
