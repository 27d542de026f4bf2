"""Run rclone between one endpoint of each site, and kill it when it must stop."""

from __future__ import annotations

import signal
import stat
import subprocess
import tempfile
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from langflow_ha.node.site_files.config import Config, keys

POLL_SECONDS = 0.2
OPTIONS = {
    "PATH": "/usr/bin",
    "RCLONE_CONFIG": "/dev/null",
    "RCLONE_CONTIMEOUT": "5s",
    # This limits the silence on a connection, not the duration of a transfer.
    "RCLONE_TIMEOUT": "60s",
    "RCLONE_RETRIES": "1",
    "RCLONE_LOW_LEVEL_RETRIES": "3",
    "RCLONE_BUFFER_SIZE": "4M",
    "RCLONE_MULTI_THREAD_STREAMS": "0",
    "RCLONE_SKIP_LINKS": "true",
}


class IncompleteError(Exception):
    """The work was refused, stopped or failed."""


def environment(config: Config, own: str, peer: str, tenant: str = "") -> dict[str, str]:
    """Return rclone's settings, with the remotes `peer` and, for buckets, `own` at the given endpoints."""
    values = OPTIONS | ({"RCLONE_CA_CERT": config.tls("ca.crt")} if config.private_ca else {})
    if config.directory:
        return values | {
            "RCLONE_CONFIG_PEER_TYPE": "webdav",
            "RCLONE_CONFIG_PEER_URL": peer,
            # With the default vendor, rclone ignores modification times and compares only sizes.
            "RCLONE_CONFIG_PEER_VENDOR": "owncloud",
            "RCLONE_IGNORE_CHECKSUM": "true",
            "RCLONE_CLIENT_CERT": config.tls("node.crt"),
            "RCLONE_CLIENT_KEY": config.tls("node.key"),
        }
    login = keys(config, tenant)
    for name, store, url in (("OWN", config.own, own), ("PEER", config.peer, peer)):
        remote = {
            "TYPE": "s3",
            "PROVIDER": "Other",
            "ENDPOINT": url,
            "REGION": store.region,
            "ACCESS_KEY_ID": login.access_key,
            "SECRET_ACCESS_KEY": login.secret_key,
            "NO_CHECK_BUCKET": "true",
        }
        values |= {f"RCLONE_CONFIG_{name}_{key}": value for key, value in remote.items()}
    # A listing has the MD5 of each object that was uploaded in one part, so the comparison needs no other request.
    # There is no --fast-list, which would hold the listing of the whole bucket in memory.
    return values | {
        "RCLONE_CHECKSUM": "true",
        "RCLONE_USE_SERVER_MODTIME": "true",
        "RCLONE_S3_UPLOAD_CUTOFF": "4G",
    }


class Rclone:
    """rclone for one pair of endpoints. `must_stop` returns a reason to stop, or an empty string."""

    def __init__(
        self, config: Config, own: str, peer: str, must_stop: Callable[[], str], tenant: str = ""
    ) -> None:
        self.tenant = tenant
        self.own = config.directory or f"own:{config.own.bucket}"
        self.peer = f"peer:{config.peer.bucket}"
        self._config = config
        self._environment = environment(config, own, peer, tenant)
        self._must_stop = must_stop

    def __call__(self, *arguments: str, outside: bool = False) -> str:
        """Return rclone's output, or raise `IncompleteError`. Its log goes to standard error.

        With `outside`, rclone may write to root's directories. It must not write to the share then, where flows can put symbolic links.
        """
        if reason := self._must_stop():
            raise IncompleteError(reason)
        user = _as_owner(self._config, outside=outside) if self._config.directory else ["setpriv"]
        # rclone must not outlive the process that watches it.
        command = [*user, "--pdeathsig=KILL", "rclone", *arguments]
        with tempfile.TemporaryFile("w+", encoding="utf-8") as out:
            # The umask is LangFlow's.
            process = subprocess.Popen(command, stdout=out, env=self._environment, umask=0o077)
            try:
                while process.poll() is None:
                    if reason := self._must_stop():
                        raise IncompleteError(reason)
                    with suppress(subprocess.TimeoutExpired):
                        process.wait(POLL_SECONDS)
            finally:
                if process.poll() is None:
                    self._kill(process)
            if process.returncode:
                raise IncompleteError(f"rclone {arguments[0]} exited with {process.returncode}")
            out.seek(0)
            return out.read()

    def _kill(self, process: subprocess.Popen[bytes]) -> None:
        """Kill rclone and remove the files that it was writing in the share, because rclone 1.60 writes in place."""
        process.send_signal(signal.SIGSTOP)
        partial = []
        try:
            for link in Path(f"/proc/{process.pid}/fd").glob("*"):
                with suppress(OSError):
                    if link.lstat().st_mode & stat.S_IWUSR:
                        partial.append(link.readlink())
        finally:
            process.kill()
            process.wait()
        if self._config.directory:
            share = Path(self._config.directory).resolve()
            in_share(self._config, "rm", "-f", *(p for p in partial if p.is_relative_to(share)))


def _as_owner(config: Config, *, outside: bool = False) -> list[str]:
    """Return the command prefix for the share's owner, because an NFS server gives root no access.

    The capability to read any local file is for the node key. It also keeps flows, which have the same UID, from tracing the process.
    """
    rights = "+dac_read_search,+dac_override" if outside else "+dac_read_search"
    identity = [f"--reuid={config.owner_id}", f"--regid={config.owner_id}", "--clear-groups"]
    return ["setpriv", *identity, f"--inh-caps={rights}", f"--ambient-caps={rights}"]


def in_share(config: Config, *command: str | Path) -> None:
    """Run a command that changes the share, or raise `IncompleteError`."""
    if subprocess.run([*_as_owner(config), *command], env=OPTIONS, check=False).returncode:
        raise IncompleteError(
            f"cannot write to {config.directory}; check that the share is mounted"
        )
