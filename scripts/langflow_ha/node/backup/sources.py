"""Collect LangFlow's files and flows into local directories for backup."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from langflow_ha.node.backup import disk_space
from langflow_ha.node.backup.config import Config, ObjectStore
from langflow_ha.node.backup.decide import release
from langflow_ha.node.backup.model import BackupError, Kind, Listing, series
from langflow_ha.node.backup.postgres import Server
from langflow_ha.node.backup.shell import Run
from langflow_ha.node.backup.snapshots import seconds
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.json_rows import json_lines

FLOWS = json_lines("""
SELECT f.id, f.*, p.name AS project, u.username AS "user"
FROM flow f JOIN "user" u ON u.id = f.user_id LEFT JOIN folder p ON p.id = f.folder_id
""")
"""The id comes first, so that it can be found in a row that cannot be parsed."""
VOLATILE = ("updated_at", "version_token", "last_modified_by")
"""Columns that change even when the flow does not, and would distort comparisons."""
VERSION = "langflow_version"
ADDED = frozenset({"project", "user", VERSION})
"""Keys that the export adds to a flow's columns."""
BLOCK = 4096
"""What a file can take on disk beyond its size."""


def local_copy(config: Config, kind: Kind) -> Path:
    """Return the directory from which the snapshots of a kind are taken."""
    return config.work / series(kind, config.tenant)


def rclone_environment(store: ObjectStore) -> dict[str, str]:
    """Return the environment for an rclone remote named `store`, which keeps the keys off the command line."""
    prefix = "RCLONE_CONFIG_STORE_"
    values = {
        f"{prefix}TYPE": "s3",
        f"{prefix}PROVIDER": "Other",
        f"{prefix}ENDPOINT": store.endpoint,
        f"{prefix}REGION": store.region,
        f"{prefix}ACCESS_KEY_ID": store.access_key,
        f"{prefix}SECRET_ACCESS_KEY": store.secret_key,
        f"{prefix}FORCE_PATH_STYLE": "true",
        f"{prefix}NO_CHECK_BUCKET": "true",
        "RCLONE_CONFIG": "/dev/null",
        # Saves one request for each object. No --fast-list, which would hold the whole bucket's listing in memory.
        "RCLONE_USE_SERVER_MODTIME": "true",
    }
    if store.ca_file:
        values["RCLONE_CA_CERT"] = store.ca_file
    return values


def as_owner(number: int, *rights: str) -> list[str]:
    """Return a command prefix that runs a program as UID `number` with the given capabilities."""
    more = ",".join(f"+{right}" for right in rights)
    identity = [f"--reuid={number}", f"--regid={number}", "--clear-groups"]
    return ["setpriv", *identity, f"--inh-caps={more}", f"--ambient-caps={more}"]


class Files:
    """LangFlow's uploaded files, in a bucket or in a directory, and their copy on this node."""

    def __init__(self, config: Config, run: Run) -> None:
        self.config = config
        self._run = run

    @property
    def directory(self) -> Path:
        """The local copy, from which snapshots are taken."""
        return local_copy(self.config, Kind.FILES)

    @property
    def _place(self) -> str:
        """The location of LangFlow's files, in rclone's notation."""
        store = self.config.files_store
        return f"store:{store.bucket}" if store else self.config.files_directory

    def _rclone(
        self,
        verb: str,
        rights: Sequence[str],
        *arguments: str,
        doing: str = "",
        stdin: str = "",
        each_line: Callable[[str], None] | None = None,
    ) -> str:
        config = self.config
        command = ["rclone", "--quiet", verb, *arguments]
        if config.files_store:
            environment = rclone_environment(config.files_store)
        else:
            command = [*as_owner(config.files_owner_id, *rights), *command]
            environment = {"RCLONE_CONFIG": "/dev/null"}
        done = self._run(command, environment=environment, stdin=stdin, each_line=each_line)
        if done.code:
            action = doing or {"sync": "copying", "copy": "writing"}.get(verb, "listing")
            raise BackupError(f"{action} {self._place}: {done.reason}")
        return done.out

    def listing(self, directory: Path | None = None, *options: str) -> Listing:
        """Return LangFlow's files, or those in a local directory, under the names that rclone gives them."""
        found: Listing = {}

        def add(line: str) -> None:
            if line.startswith("{"):
                file = json.loads(line.rstrip(","))
                found[file["Path"]] = file["Size"], seconds(file["ModTime"])

        arguments = ("-R", "--files-only", "--no-mimetype", *options, str(directory or self._place))
        self._rclone("lsjson", ("dac_read_search",), *arguments, each_line=add)
        return found

    def with_versions(self) -> tuple[Listing, bool]:
        """Return LangFlow's files, and whether they include the old versions, which a store may not have or not show."""
        if self.config.files_store:
            with suppress(BackupError):
                if found := self.listing(None, "--s3-versions"):
                    return found, True
        return self.listing(), False

    def fetch(self, names: Sequence[str], into: Path, *, versions: bool) -> None:
        """Copy the named files into a new directory. One that is gone by now is left out."""
        into.mkdir(mode=0o700)
        # The next pass is the retry.
        options = ["--retries=1", *(["--s3-versions"] if versions else [])]
        self._named("copy", names, *options, self._place, str(into))

    def discard(self, names: Sequence[str], directory: Path) -> None:
        """Delete the named files in a local directory."""
        if names:
            self._named("delete", names, str(directory))

    def _named(self, verb: str, names: Sequence[str], *arguments: str) -> None:
        rights, text = ("dac_override", "dac_read_search"), "".join(f"{name}\n" for name in names)
        self._rclone(verb, rights, "--files-from-raw=-", *arguments, doing="copying", stdin=text)

    @property
    def disk(self) -> Path:
        """An existing directory on the file system of the local copy."""
        return self.directory if self.directory.exists() else self.config.work

    def require_space(self) -> None:
        """Raise NoSpaceError if this node lacks the space to update the local copy."""
        source_size = json.loads(self._rclone("size", ("dac_read_search",), "--json", self._place))
        here = sum(os.lstat(file).st_size + BLOCK for file in _files(self.directory))
        needed = source_size["bytes"] + source_size["count"] * BLOCK - here
        disk_space.require(self.disk, needed, "the local copy of LangFlow's files")

    def gather(self) -> None:
        """Update the local copy, fetching only what changed, or raise NoSpaceError before fetching anything."""
        self.directory.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.require_space()
        if not self.config.files_store:
            os.chown(self.directory, self.config.files_owner_id, self.config.files_owner_id)
        # Parts of the copy may be owned by root if the files used to be in a bucket.
        rights = ("dac_override", "dac_read_search")
        # Deleting first keeps the copy within the size that was checked.
        self._rclone("sync", rights, "--delete-before", self._place, str(self.directory))

    def free(self) -> dict[str, int]:
        """Return the available bytes for the local copy and, unless they are in a bucket, for LangFlow's files."""
        found = {str(self.directory): disk_space.spare(self.directory)}
        if not self.config.files_store:
            # On an NFS share, root may be unable to see the directory.
            command = ["df", "--output=avail", "--block-size=1", self.config.files_directory]
            done = self._run([*as_owner(self.config.files_owner_id, "dac_read_search"), *command])
            if done.code:
                raise BackupError(f"reading the free space of {self._place}: {done.reason}")
            found[self._place] = int(done.out.split()[-1])
        return found

    def put_back(self, directory: Path | None = None) -> None:
        """Write a directory, by default the local copy, over LangFlow's files.

        Files missing from the copy stay, because the database may refer to them. A versioned bucket keeps the replaced versions.
        """
        # No dac_override: flows may have put symlinks into the share.
        rights = ("dac_read_search",)
        self._rclone("copy", rights, "--checksum", str(directory or self.directory), self._place)


def slug(name: str) -> str:
    """Return a name as a safe path component."""
    return re.sub(r"[^A-Za-z0-9]+", "-", name).strip("-").lower()[:40] or "none"


def flow_path(flow: Mapping[str, Any]) -> str:
    """Return a flow's path in the export, `<project>/<id>.json`, independent of the flow's name.

    Root writes the file and the table contents are untrusted, so every component is sanitised against path traversal.
    """
    folder = re.sub(r"\W", "", str(flow.get("folder_id") or ""))[:8]
    project = f"{slug(str(flow.get('project') or ''))}-{folder}"
    return f"{project.rstrip('-')}/{slug(str(flow['id']))}.json"


def flow_file(row: str, added: Mapping[str, str]) -> tuple[str, str]:
    """Return the path and the text of a row's file. A row beyond the limits of Python's parser is kept as it is."""
    try:
        flow = json.loads(row) | added
        text = json.dumps(flow, indent=2, ensure_ascii=False, allow_nan=False)
    except json.JSONDecodeError:
        # PostgreSQL has checked each row's syntax, so this is damaged output.
        raise
    except (ValueError, RecursionError):
        flow_id = row.partition(",")[0].partition(":")[2]
        return f"unparsed/{slug(flow_id)}.json", row + "\n"
    # UTF-8 has no lone surrogates. Python's escape for them is also JSON's.
    return flow_path(flow), text.encode(errors="backslashreplace").decode() + "\n"


def export_flows(server: Server, database: str, directory: Path, version: str) -> int:
    """Export every user's flows to one file each, delete obsolete files, and return the number of flows.

    Each file records the LangFlow `version`. The flows come from the database, because LangFlow's API (1.13) shows each user, even the superuser,
    only their own.
    """
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    expected: set[str] = set()

    def export(row: str) -> None:
        name, text = flow_file(row, {VERSION: version})
        path, content = directory / name, text.encode()
        expected.add(str(path))
        # Compare bytes, because a damaged file may not be valid UTF-8.
        before = path.read_bytes() if path.exists() else b""
        if before != content:
            disk_space.require(directory, len(content) - len(before), "the next flow of the export")
            path.parent.mkdir(mode=0o700, exist_ok=True)
            write_atomically(path, text, mode=0o600)

    server.stream(FLOWS, database, export)
    for file in _files(directory):
        if file not in expected:
            Path(file).unlink()
    return len(expected)


def _files(directory: Path) -> Iterator[str]:
    """Yield the path of every file below a directory, without holding more than one directory's names."""
    for here, _, names in os.walk(directory):
        yield from (f"{here}/{name}" for name in names)


def find_flow(directory: Path, flow_id: str) -> dict[str, Any]:
    """Return the flow of that id in an export; raises BackupError when it is not there."""
    for path in directory.rglob(f"{flow_id}.json"):
        try:
            flow: dict[str, Any] = json.loads(path.read_text("utf-8"))
        except (ValueError, RecursionError) as error:
            raise BackupError(
                f"flow {flow_id} in this backup cannot be parsed ({error}): choose an earlier backup"
            ) from error
        return flow
    raise BackupError(
        f"flow {flow_id} is not in this backup. If it was deleted, use `langflow-ha flows restore`, "
        "or give a time before the deletion in restore_at"
    )


def home(server: Server, database: str, flow: Mapping[str, Any]) -> dict[str, Any]:
    """Return the project to restore a flow into: its own, or else its owner's of that name. It is `new` if neither exists."""
    text = _quoted(flow, "folder_id", "user_id", "project")
    found = server.lines(
        "SELECT jsonb_build_object('id', p.id, 'name', p.name) "  # noqa: S608 - quoted
        f"FROM folder p, json_to_record({text}) f (folder_id uuid, user_id uuid, project text) "
        "WHERE p.user_id = f.user_id AND (p.id = f.folder_id OR p.name = f.project) "
        "ORDER BY p.id = f.folder_id DESC LIMIT 1;",
        database,
    )
    if found:
        return dict(json.loads(found[0]))
    return {"id": flow["folder_id"], "name": flow["project"], "new": bool(flow["folder_id"])}


def write_project(server: Server, database: str, flow: Mapping[str, Any]) -> str:
    """Create a flow's project again and return its ID, which is a new one if another user has the old one."""
    (project,) = server.lines(
        "INSERT INTO folder (id, name, user_id) SELECT coalesce(nullif(f.folder_id, p.id), gen_random_uuid()), f.project, f.user_id "  # noqa: S608 - quoted
        f"FROM json_to_record({_quoted(flow, 'folder_id', 'user_id', 'project')}) f (folder_id uuid, user_id uuid, project text) "
        "LEFT JOIN folder p ON p.id = f.folder_id RETURNING id;",
        database,
    )
    return project


def _quoted(flow: Mapping[str, Any], *columns: str) -> str:
    """Return the given columns of a flow as a dollar-quoted JSON literal for SQL."""
    return _literal(flow, {column: flow[column] for column in columns})


def _undecodable(value: object) -> bool:
    """Whether a value has a NUL or a lone surrogate. Only a json column holds these, and no JSON function reads them."""
    text = json.dumps(value, ensure_ascii=False).replace("\\\\", "")
    return bool(re.search(r"\\u0000|[\ud800-\udfff]", text))


def _literal(flow: Mapping[str, Any], value: object) -> str:
    fence = "$lfha$"
    text = json.dumps(value)
    if fence in text:
        raise BackupError(
            f"flow {flow['id']} contains the text {fence}, which cannot be written back"
        )
    return f"{fence}{text}{fence}"


def columns_here(server: Server, database: str) -> list[str]:
    """Return the columns of the installed LangFlow's `flow` table."""
    return server.lines(
        "SELECT attname FROM pg_attribute WHERE attrelid = 'flow'::regclass AND attnum > 0 "
        "AND NOT attisdropped ORDER BY attnum",
        database,
    )


def refuse_newer(flow: Mapping[str, Any], columns: Sequence[str], version: str) -> None:
    """Raise BackupError if a flow from a LangFlow newer than `version` would lose data here.

    An older flow is accepted, because an upgrade would have dropped its obsolete columns too.
    """
    flow_version = str(flow.get(VERSION, ""))
    lost = sorted(name for name in flow.keys() - ADDED - {*columns} if flow[name] is not None)
    if lost and release(flow_version) > release(version):
        raise BackupError(
            f"flow {flow['id']} was saved under LangFlow {flow_version}, and the installed {version} has no columns for its {', '.join(lost)}: "
            f"set langflow_version to {flow_version} or later and run upgrade.yml, or choose a backup from before the upgrade"
        )


def write_flow(
    server: Server, database: str, flow: Mapping[str, Any], known: Sequence[str]
) -> None:
    """Insert or replace a flow by its id, in one transaction.

    `known` lists the table's columns.
    """
    columns = [column for column in known if column in flow and column not in VOLATILE]
    direct = {name: _literal(flow, flow[name]) for name in columns if _undecodable(flow[name])}
    text = _quoted(flow, *(column for column in columns if column not in direct))
    # Column names are untrusted: without quotes, psql would execute backslash commands in them.
    quoted = {column: '"' + column.replace('"', '""') + '"' for column in columns}
    names = ", ".join(quoted.values())
    values = ", ".join((quoted | direct).values())
    sets = ", ".join(f"{q} = EXCLUDED.{q}" for column, q in quoted.items() if column != "id")
    server.lines(
        f"INSERT INTO flow ({names}, updated_at, version_token) "  # noqa: S608 - names from the catalogue
        f"SELECT {values}, now(), gen_random_uuid() FROM json_populate_record(NULL::flow, {text}) "
        f"ON CONFLICT (id) DO UPDATE SET {sets}, updated_at = now(), version_token = gen_random_uuid();",
        database,
    )
