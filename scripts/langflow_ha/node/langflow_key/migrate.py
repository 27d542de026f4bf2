"""Run LangFlow's key migration script, which re-encrypts everything that LangFlow has encrypted.

    langflow-ha-node langflow-key look SCRIPT      detect the database's key with dry runs; LangFlow may keep running
    langflow-ha-node langflow-key change SCRIPT    re-encrypt from the previous key to the new one; LangFlow must be stopped on all nodes

Runs in LangFlow's virtual environment with the service's settings (langflow-admin); standard input is a JSON object with
both keys, `former` and `wanted`. The script takes the keys and the database as arguments. It runs inside this process, so
they appear on no command line and in no lasting file. The last output line is a JSON object: `key` is "former", "wanted",
or "" if neither key decrypts everything or the script refuses the dry run; `messages` has the script's errors and warnings.
Exit codes: 0 done, 1 aborted. After an abort the database may have either key, so run `look` again.
"""

import io
import json
import os
import re
import runpy
import sys
import tempfile
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass
from importlib.util import find_spec
from traceback import format_exception_only
from urllib.parse import unquote, urlsplit


@dataclass(frozen=True)
class Run:
    """One run of the script."""

    clean: bool
    """Whether the old key decrypted everything."""
    broke: bool
    """Whether the script raised an exception, for example because the database is unavailable."""
    messages: str


def run(script: str, old: str, new: str, *options: str) -> Run:
    """Run the script to migrate from the old key to the new key."""
    url = urlsplit(os.environ["LANGFLOW_DATABASE_URL"])
    # The script prints the start of the URL, so pass the password to libpq through the environment.
    os.environ["PGPASSWORD"] = unquote(url.password or "")
    host = url.netloc.rpartition("@")[2]
    database = url._replace(netloc=f"{url.username}@{host}").geturl()
    output, broke, code = io.StringIO(), False, None
    # The script writes both keys to this directory. /tmp is private to the unit and is removed even if the unit is killed.
    with tempfile.TemporaryDirectory(dir="/tmp") as directory:
        sys.argv = [script, f"--config-dir={directory}", f"--database-url={database}"]
        sys.argv += [f"--old-key={old}", f"--new-key={new}", *options]
        with redirect_stdout(output), redirect_stderr(output):
            try:
                runpy.run_path(script, run_name="__main__")
            except SystemExit as end:
                code = end.code
            except Exception as error:
                broke = True
                print("".join(format_exception_only(error)))
    text = output.getvalue()
    # Older versions of the script print the new key.
    for secret in (old, new):
        text = text.replace(secret, "***")
    clean = not broke and not code and re.search(r"\b0 failures", text) is not None
    errors = [line.strip() for line in text.splitlines() if re.search("error|warning", line, re.I)]
    return Run(clean, broke, "; ".join(errors))


def attempt(script: str, old: str, new: str) -> Run:
    """Check with a dry run whether the old key decrypts everything."""
    found = run(script, old, new, "--dry-run")
    if found.broke:
        raise SystemExit(found.messages)
    return found


def look(script: str, former: str, wanted: str) -> tuple[str, str]:
    """Return which key the database uses, and any errors that block a change."""
    found = attempt(script, former, wanted)
    if found.clean:
        return "former", ""
    return ("wanted", "") if attempt(script, wanted, former).clean else ("", found.messages)


def change(script: str, former: str, wanted: str) -> tuple[str, str]:
    """Change the key; return which key the database uses afterwards, and the errors if the change failed."""
    done = run(script, former, wanted)
    # The script can fail during or after the commit, so check the result.
    if done.clean or attempt(script, wanted, former).clean:
        return "wanted", ""
    return "former", done.messages


def allow_unfinished_runs() -> None:
    """Answer the script's query for unfinished jobs with "none", because langflow-key-runs re-encrypts them.

    The queue outlives LangFlow, so a busy site always has some. A script with another query still refuses.
    """
    if find_spec("sqlalchemy") is None:
        return
    from sqlalchemy import Engine, event

    @event.listens_for(Engine, "before_cursor_execute", retval=True)
    def rewrite(_connection, _cursor, statement, parameters, _context, _many):
        asks = statement.startswith("SELECT 1 FROM job WHERE status IN (")
        return "SELECT 1 WHERE false" if asks else statement, parameters


def main() -> None:
    """Run the subcommand named on the command line."""
    verb, script = sys.argv[1:]
    keys = json.load(sys.stdin)
    allow_unfinished_runs()
    key, messages = {"look": look, "change": change}[verb](script, keys["former"], keys["wanted"])
    print(json.dumps({"key": key, "messages": messages}))


if __name__ == "__main__":
    main()
