"""Check the preconditions before every LangFlow start, without changing anything.

Why each check:

- settings: a missing key makes LangFlow fall back to SQLite, a generated secret key or port 7860.
- ports: LangFlow silently takes the next free port when its own is taken.
- schema: an older LangFlow that meets a newer schema drops ``alembic_version``, replays all
  migrations and stamps its own old head (langflow/services/database/utils.py).
- share: files written while the share is not mounted would stay on this node.
- database, queue, object storage: LangFlow exits about 20 s after its start if one is unavailable.
  Waiting here is cheaper, and LangFlow starts as soon as they are back.

Exit codes: 0 start, 1 refused (an operator must act), 75 not yet (systemd tries again).
Runs in LangFlow's virtual environment, for its database and queue clients; LangFlow is not imported.
"""

import argparse
import ast
import functools
import importlib.util
import os
import socket
import ssl
import sys
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from importlib import metadata
from pathlib import Path
from urllib.parse import urlsplit

REFUSED = 1
NOT_YET = os.EX_TEMPFAIL
# LangFlow's metrics server binds every address, whatever LANGFLOW_HOST says.
ANY = "0.0.0.0"  # noqa: S104
REQUIRED = (
    "LANGFLOW_HOST",
    "LANGFLOW_PORT",
    "LANGFLOW_PROMETHEUS_PORT",
    "LANGFLOW_DATABASE_URL",
    "LANGFLOW_SECRET_KEY",
    "LANGFLOW_SUPERUSER",
    "LANGFLOW_SUPERUSER_PASSWORD",
    "LANGFLOW_CONFIG_DIR",
    "LANGFLOW_STORAGE_TYPE",
    "LANGFLOW_JOB_QUEUE_TYPE",
)
REQUIRED_FOR = {
    ("LANGFLOW_JOB_QUEUE_TYPE", "redis"): (
        "LANGFLOW_REDIS_QUEUE_URL",
        "LANGFLOW_RATE_LIMIT_STORAGE_URI",
    ),
    ("LANGFLOW_STORAGE_TYPE", "s3"): (
        "LANGFLOW_OBJECT_STORAGE_BUCKET_NAME",
        "AWS_ACCESS_KEY_ID",
        "AWS_SECRET_ACCESS_KEY",
    ),
}


@dataclass(frozen=True)
class Seen:
    """The observed state of the node and its backends.

    ``away`` maps each unavailable dependency to its error. ``revisions`` are the
    rows of ``alembic_version``: empty for an empty database, None when it could not be read.
    """

    environment: Mapping[str, str]
    version: str = "unknown"
    busy: Mapping[int, str] = field(default_factory=dict)
    away: Mapping[str, str] = field(default_factory=dict)
    revisions: Sequence[str] | None = None
    known: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Verdict:
    """Exit code and the lines that explain it."""

    code: int
    lines: tuple[str, ...]


def setting(environment: Mapping[str, str], name: str) -> str | None:
    """Read a variable. The object store's have a prefix, unless flows share them."""
    return environment.get(f"LANGFLOW_HA_STORAGE_{name}", environment.get(name))


def missing_keys(environment: Mapping[str, str]) -> list[str]:
    """Names of the settings that are absent or empty, sorted."""
    needed = list(REQUIRED)
    for (name, value), more in REQUIRED_FOR.items():
        if environment.get(name) == value:
            needed.extend(more)
    return sorted(name for name in needed if not setting(environment, name))


def decide(seen: Seen) -> Verdict:
    """Refuse to start on problems that need an operator; otherwise wait for unavailable dependencies."""
    refusals = []
    if missing := missing_keys(seen.environment):
        refusals.append(
            f"/etc/langflow/langflow.env has no value for {', '.join(missing)}. "
            "Fix: run the playbook that writes it."
        )
    for port, error in sorted(seen.busy.items()):
        refusals.append(
            f"port {port} is not free ({error}); LangFlow would silently take another one. "
            f"Fix: find the process with `ss -ltnp 'sport = :{port}'` and stop it."
        )
    for revision in seen.revisions or ():
        if revision not in seen.known:
            refusals.append(
                f"the database's schema has revision {revision}, which LangFlow {seen.version} does not "
                "know: a newer LangFlow created it, and a start would rewrite it. "
                "Fix: install the newer LangFlow here, or restore the database from before the upgrade."
            )
    if refusals:
        return Verdict(REFUSED, tuple(refusals))
    if seen.away:
        return Verdict(
            NOT_YET, tuple(f"{name} does not answer: {error}" for name, error in seen.away.items())
        )
    if seen.revisions is None:
        return Verdict(NOT_YET, ("the database's schema could not be read",))
    schema = ", ".join(seen.revisions) or "empty, will be created"
    return Verdict(0, (f"LangFlow {seen.version} may start; schema: {schema}",))


def port_error(host: str, port: int) -> str | None:
    """Try to bind the port and return the error, if any; ``SO_REUSEADDR`` ignores closing connections."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
            probe.listen(1)
        except OSError as error:
            return error.strerror or str(error)
    return None


def package_directory() -> Path:
    """LangFlow's directory in site-packages, found without importing it."""
    spec = importlib.util.find_spec("langflow")
    if spec is None or not spec.submodule_search_locations:
        raise FileNotFoundError("LangFlow is not installed beside this interpreter")
    return Path(next(iter(spec.submodule_search_locations)))


# Parsing takes 0.5 s of CPU time, and this is called every second while a dependency is unavailable.
@functools.cache
def known_revisions(versions: Path) -> frozenset[str]:
    """``revision = "…"`` of every migration script, read from its syntax tree."""
    found = set()
    for script in versions.glob("*.py"):
        for node in ast.parse(script.read_bytes()).body:
            if isinstance(node, ast.AnnAssign):
                targets: list[ast.expr] = [node.target]
                value = node.value
            elif isinstance(node, ast.Assign):
                targets, value = node.targets, node.value
            else:
                continue
            names = {target.id for target in targets if isinstance(target, ast.Name)}
            if (
                "revision" in names
                and isinstance(value, ast.Constant)
                and isinstance(value.value, str)
            ):
                found.add(value.value)
    return frozenset(found)


def read_schema(url: str) -> list[str]:
    """Rows of ``alembic_version`` on a writable server; [] when the table is not there.

    Raises OSError with the server's error message if the query fails or the server is a standby.
    """
    import psycopg2  # type: ignore[import-untyped,unused-ignore]

    try:
        connection = psycopg2.connect(url, options="-c statement_timeout=5000")
        try:
            with connection, connection.cursor() as cursor:
                cursor.execute(
                    "SELECT pg_is_in_recovery(), to_regclass('alembic_version') IS NOT NULL"
                )
                standby, stamped = cursor.fetchone()
                if standby:
                    raise OSError("it is a standby")
                if not stamped:
                    return []
                cursor.execute("SELECT version_num FROM alembic_version ORDER BY 1")
                return [str(row[0]) for row in cursor.fetchall()]
        finally:
            connection.close()
    except psycopg2.Error as error:
        raise OSError(" ".join(str(error).split())) from error


def ping_queue(url: str, timeout: float) -> None:
    """Raise OSError unless the queue answers LangFlow's own client."""
    import redis

    try:
        with redis.from_url(url, socket_timeout=timeout) as client:
            client.ping()
    except redis.RedisError as error:
        raise OSError(str(error)) from error


def ask_store(url: str, ca_file: str | None, timeout: float, proxy: str = "") -> None:
    """Check that the object storage sends any HTTP response; the preflight checks the bucket and keys."""
    import http.client
    from urllib.request import proxy_bypass

    parts = urlsplit(url)
    store = parts.hostname or ""
    # In the sandbox, an external store is reached only through the local proxy.
    proxy = "" if proxy_bypass(store) else proxy
    first = urlsplit(proxy or url)
    host = first.hostname or ""
    connection: http.client.HTTPConnection
    if parts.scheme == "https":
        context = ssl.create_default_context(cafile=ca_file)
        connection = http.client.HTTPSConnection(host, first.port, timeout=timeout, context=context)
    else:
        connection = http.client.HTTPConnection(host, first.port, timeout=timeout)
    if proxy:
        connection.set_tunnel(store, parts.port or connection.default_port)
    try:
        connection.request("GET", "/")
        connection.getresponse()
    except http.client.HTTPException as error:
        raise OSError(str(error) or type(error).__name__) from error
    finally:
        connection.close()


def try_share(directory: Path) -> None:
    """Write a file to the shared directory and remove it; raises OSError when that fails.

    This has no timeout, because I/O on a hung share cannot be interrupted. The unit's start timeout limits it.
    """
    if not any(os.path.ismount(place) for place in (directory, *directory.parents[:-1])):
        raise OSError("it is on this node's own disk: the share is not mounted")
    with tempfile.NamedTemporaryFile(dir=directory, prefix=".prestart-") as file:
        file.write(b"\n")
        file.flush()
        os.fsync(file.fileno())


def gather(environment: Mapping[str, str], *, timeout: float = 5) -> Seen:
    """Probe the node and LangFlow's dependencies; ``timeout`` (seconds) does not apply to the share."""
    versions = package_directory() / "alembic" / "versions"
    busy = {}
    for name, host in (
        ("LANGFLOW_PORT", environment.get("LANGFLOW_HOST")),
        ("LANGFLOW_PROMETHEUS_PORT", ANY),
    ):
        number = environment.get(name)
        if host and number and (error := port_error(host, int(number))):
            busy[int(number)] = error
    revisions: list[str] | None = None
    away = {}

    def probe(name: str, ask: Callable[[], None]) -> None:
        try:
            ask()
        except OSError as error:
            away[name] = str(error) or type(error).__name__

    if url := environment.get("LANGFLOW_DATABASE_URL"):
        try:
            revisions = read_schema(url)
        except OSError as error:
            away["the database"] = str(error)
    if queue := environment.get("LANGFLOW_REDIS_QUEUE_URL"):
        probe("the queue", lambda: ping_queue(queue, timeout))
    # With a shared directory, that endpoint is for flows only.
    store = setting(environment, "AWS_ENDPOINT_URL_S3")
    if store and environment.get("LANGFLOW_STORAGE_TYPE") == "s3":
        ca_file = environment.get("AWS_CA_BUNDLE")
        proxy = environment.get("LANGFLOW_HA_PROXY_URL", "")
        probe("the object store", lambda: ask_store(store, ca_file, timeout, proxy))
    if environment.get("LANGFLOW_STORAGE_TYPE") == "local":
        share = Path(environment.get("LANGFLOW_CONFIG_DIR", ""))
        probe(f"the shared directory {share}", lambda: try_share(share))
    return Seen(
        environment=environment,
        version=metadata.version("langflow-base"),
        busy=busy,
        away=away,
        revisions=revisions,
        known=known_revisions(versions),
    )


def wait(
    look: Callable[[], Seen],
    seconds: float,
    *,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> Verdict:
    """Poll every second while the verdict is "not yet", for at most ``seconds``."""
    end = clock() + seconds
    printed: tuple[str, ...] = ()
    while True:
        verdict = decide(look())
        if verdict.code != NOT_YET or clock() >= end:
            return verdict
        if verdict.lines != printed:
            printed = verdict.lines
            print("waiting: " + "; ".join(printed), flush=True)
        sleep(1)


def main() -> int:
    """Run the pre-start check, or one query (``--show-schema``, ``--knows-schema``, ``--try-share``)."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument(
        "--wait", type=float, default=0, metavar="SECONDS", help="time to wait for dependencies"
    )
    parser.add_argument("--show-schema", action="store_true", help='print the revision or "empty"')
    parser.add_argument(
        "--knows-schema",
        action="store_true",
        help="only check that this LangFlow knows the schema revision",
    )
    parser.add_argument("--try-share", type=Path, metavar="DIRECTORY", help="test one write")
    options = parser.parse_args()
    if options.try_share:
        try:
            try_share(options.try_share)
        except OSError as error:
            print(f"{options.try_share}: {error.strerror or error}")
            return NOT_YET
        return 0
    if options.show_schema or options.knows_schema:
        try:
            revisions = read_schema(os.environ["LANGFLOW_DATABASE_URL"])
        except OSError as error:
            print(f"the database does not answer: {error}", file=sys.stderr)
            return NOT_YET
        print(" ".join(revisions) or "empty")
        if options.show_schema:
            return 0
        known = known_revisions(package_directory() / "alembic" / "versions")
        return 0 if known.issuperset(revisions) else REFUSED
    verdict = wait(lambda: gather(os.environ), options.wait)
    word = {0: "ok", REFUSED: "refused", NOT_YET: "not yet"}[verdict.code]
    for line in verdict.lines:
        print(f"prestart {word}: {line}", file=sys.stderr if verdict.code else sys.stdout)
    return verdict.code


if __name__ == "__main__":
    sys.exit(main())
