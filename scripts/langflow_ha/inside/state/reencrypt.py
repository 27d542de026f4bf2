"""Re-encrypt the request overrides of stored runs, which LangFlow's key migration script leaves out.

The role langflow_key runs this file alone, with the keys as input, once the rest of the database has the new key. It is safe to repeat.
Prints the number of runs that it changed.
"""

from __future__ import annotations

import json
import os
import sys
from contextlib import closing

import psycopg2
from cryptography.fernet import Fernet, InvalidToken

SELECT = """
SELECT job_id, job_metadata::jsonb ->> 'request_overrides' FROM job
WHERE job_metadata::jsonb ->> 'request_overrides' IS NOT NULL
  AND (status IN ('queued', 'in_progress', 'suspended') OR error::jsonb ->> 'type' = 'worker_lost')
"""
UPDATE = """
UPDATE job SET job_metadata = jsonb_set(job_metadata::jsonb, '{request_overrides}', to_jsonb(%s::text))
WHERE job_id = %s
"""


def reencrypt(url: str, previous: Fernet, new: Fernet) -> int:
    """Re-encrypt the runs that can still start, in one transaction, and return their number."""
    changed = 0
    with (
        closing(psycopg2.connect(url)) as connection,
        connection,
        connection.cursor("runs") as runs,
        connection.cursor() as writer,
    ):
        runs.itersize = 20
        runs.execute(SELECT)
        for job, token in runs:
            try:
                overrides = previous.decrypt(token.encode())
            except InvalidToken:  # it has the new key already, or was unreadable before
                continue
            writer.execute(UPDATE, (new.encrypt(overrides).decode(), job))
            changed += 1
    return changed


def main() -> None:
    """Run the command."""
    from langflow.services.auth.utils import ensure_fernet_key

    keys = json.load(sys.stdin)
    previous, new = (Fernet(ensure_fernet_key(keys[name])) for name in ("former", "wanted"))
    print(reencrypt(os.environ["LANGFLOW_DATABASE_URL"], previous, new))


if __name__ == "__main__":
    main()
