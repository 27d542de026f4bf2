"""The rig's PostgreSQL and Valkey, from the machine's packages or from those that `make setup-…` unpacks."""

from __future__ import annotations

import os
import shutil
import signal
import socket
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import psycopg2
import yaml

from langflow_ha import DATA, ROOT
from langflow_ha.dev.rig.processes import LOOPBACK, Process, free_port, wait_for

PASSWORD = "only-for-the-rig"  # noqa: S105 - protects nothing


@contextmanager
def installation(*, pgvector: bool = False) -> Iterator[dict[str, Any]]:
    """Yield the options with which subprocess runs PostgreSQL's programs in a temporary directory."""
    # PostgreSQL refuses to run as root, and another user may be unable to read the checkout.
    user = "nobody" if os.geteuid() == 0 else None
    with tempfile.TemporaryDirectory() as home:
        usr = Path("/usr")
        if (unpacked := DATA / ".cache/postgresql/usr").exists():
            usr = shutil.copytree(unpacked, Path(home, "usr"), symlinks=True)
        initdb = max(usr.glob("lib/postgresql/*/bin/initdb"), default=None)
        if pgvector and not any(usr.glob("share/postgresql/*/extension/vector.control")):
            initdb = _from_conda_forge(Path(home, "conda"))
        if not initdb:
            raise FileNotFoundError("PostgreSQL is missing: run `make setup-postgresql`")
        if user:
            shutil.chown(home, user)
        libraries = ":".join(map(str, usr.glob("lib/*-linux-gnu")))
        environment = {"LD_LIBRARY_PATH": libraries, "PATH": f"{initdb.parent}:{os.defpath}"}
        yield {"user": user, "cwd": home, "env": environment}


def _from_conda_forge(prefix: Path) -> Path:
    """Install PostgreSQL with pgvector. It cannot be moved afterwards, but micromamba caches the packages."""
    if not shutil.which("micromamba"):
        raise FileNotFoundError(
            "PostgreSQL's extension pgvector is missing: run `make setup-postgresql`. "
            "On a system that has no package of it, such as Debian 12, install micromamba"
        )
    create = ["micromamba", "create", "--yes", "--quiet", "--prefix", str(prefix)]
    subprocess.run([*create, "-c", "conda-forge", "postgresql=17", "pgvector"], check=True)
    return prefix / "bin/initdb"


class Database:
    """A server with the log settings of the role postgresql. LangFlow's login is no superuser, as on a site."""

    def __init__(self, options: dict[str, Any], log: Path, host: str = LOOPBACK) -> None:
        self._options, self.log, self._host, self.port = options, log, host, free_port()
        self.url = f"postgresql://langflow@{host}:{self.port}/langflow"
        self.admin_url = f"postgresql://admin@{host}:{self.port}/postgres"
        create = ["initdb", "-N", "-Atrust", "-Uadmin", "-EUTF8", "data"]
        subprocess.run(create, check=True, capture_output=True, **options)
        self.start()
        self.sql("CREATE ROLE langflow LOGIN", url=self.admin_url)
        self.sql("CREATE DATABASE langflow OWNER langflow", url=self.admin_url)

    def add_vector_database(self) -> None:
        """Create the database of the knowledge bases. Needs an installation with pgvector."""
        self.sql("CREATE DATABASE langflow_kb OWNER langflow", url=self.admin_url)
        self.sql("CREATE EXTENSION vector", url=f"{self.admin_url.rpartition('/')[0]}/langflow_kb")

    def start(self) -> None:
        role = yaml.safe_load((ROOT / "roles/postgresql/defaults/main.yml").read_text())
        logging = [
            f"--{name}={value}"
            for name, value in role["postgresql_parameters"].items()
            if name.startswith("log_")
        ]
        address = ["-h", self._host, "-p", str(self.port), "-k", ""]
        argv = ["postgres", "-F", "-D", "data", "-N", "300", *address, *logging]
        self.process = Process(argv, self.log, **self._options)
        wait_for(self._answers, "PostgreSQL")

    def stop(self) -> None:
        """End all sessions, as a switchover does."""
        self.process.stop(signal.SIGINT)

    @contextmanager
    def down(self) -> Iterator[None]:
        self.stop()
        try:
            yield
        finally:
            self.start()

    @contextmanager
    def locked(self, table: str) -> Iterator[None]:
        with closing(psycopg2.connect(self.url)) as connection, connection.cursor() as cursor:
            cursor.execute(f"LOCK TABLE {table}")
            yield

    def sql(self, statement: str, *values: object, url: str = "") -> Sequence[tuple[Any, ...]]:
        with closing(psycopg2.connect(url or self.url)) as connection:
            connection.autocommit = True
            with connection.cursor() as cursor:
                cursor.execute(statement, values or None)
                return list(cursor) if cursor.description else []

    def _answers(self) -> bool:
        try:
            return bool(self.sql("SELECT 1", url=self.admin_url))
        except psycopg2.OperationalError:
            return False


class Valkey:
    """Valkey, or Redis where the distribution has no Valkey."""

    def __init__(self, log: Path) -> None:
        usr = DATA / ".cache/sandbox/usr"
        if not (server := max(usr.glob("bin/*-server"), default=None)):
            raise FileNotFoundError("Valkey is missing: run `make setup-sandbox`")
        self.port = free_port()
        options = ["--bind", LOOPBACK, "--port", str(self.port), "--requirepass", PASSWORD]
        libraries = {"LD_LIBRARY_PATH": ":".join(map(str, usr.glob("lib/*-linux-gnu")))}
        argv = [str(server), *options, "--save", ""]
        self.process = Process(argv, log, env=libraries, cwd=log.parent)

    def command(self, line: str) -> None:
        """Send a command that answers OK."""
        with socket.create_connection((LOOPBACK, self.port), 10) as link:
            link.sendall(f"AUTH {PASSWORD}\r\n{line}\r\nQUIT\r\n".encode())
            if (answer := link.makefile().read().split()) != ["+OK"] * 3:
                raise RuntimeError(f"{line}: {answer}")
