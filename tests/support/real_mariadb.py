"""A MariaDB server from the package that `make setup-databases` unpacks."""

import getpass
import socket
import subprocess
from contextlib import contextmanager

from langflow_ha import DATA
from langflow_ha.dev.rig.processes import Process, free_port, wait_for

UNPACKED = DATA / ".cache/mariadb"


@contextmanager
def mariadb(directory, address, statements, *options):
    """Yield the port of a new server that has executed the statements. `options` are mariadbd's."""
    usr, port = UNPACKED / "usr", free_port()
    assert usr.exists(), "MariaDB is missing: run `make setup-databases`"
    libraries = {"LD_LIBRARY_PATH": ":".join(map(str, UNPACKED.glob("**/lib/*-linux-gnu")))}
    server = [usr / "sbin/mariadbd", "--no-defaults", f"--user={getpass.getuser()}"]
    server += [f"--basedir={usr}", f"--datadir={directory}", "--innodb-log-file-size=4M"]
    tables = next(usr.glob("share/*/*_system_tables.sql")).read_text("utf-8")
    system = f"CREATE DATABASE mysql;\nUSE mysql;\nSET @auth_root_socket=NULL;\n{tables}"
    subprocess.run([*server, "--bootstrap"], input=system, env=libraries, text=True, check=True)
    (first := directory / "first.sql").write_text(statements, "utf-8")
    server += [f"--bind-address={address}", f"--port={port}", "--socket=socket", *options]
    process = Process([*server, f"--init-file={first}"], directory / "log", env=libraries)

    def listens():
        assert process.running, (directory / "log").read_text()
        with socket.socket() as probe:
            return probe.connect_ex((address, port)) == 0

    try:
        wait_for(listens, "MariaDB")
        yield port
    finally:
        process.kill()
