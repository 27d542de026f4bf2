"""Give one user's work to another. IDs stay, and so do the URLs. No credential moves."""

# ruff: noqa: S608 - only constants are interpolated

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import PurePosixPath
from typing import Any

from langflow_ha.inside.state.accounts import KIT_ID
from langflow_ha.node.tickets import graphs
from langflow_ha.node.tickets.names import (
    RefusedError,
    Row,
    claim_file_name,
    claim_name,
    find,
    rows,
    taken_names,
)
from langflow_ha.node.tickets.storage import Storage

_HERS = "SELECT id FROM flow WHERE user_id = %(giver)s"
_OBSTACLES = f"""
SELECT t.is_active, t.is_superuser AND NOT g.is_superuser AS gains_rights,
  (SELECT count(*) FROM langflow_ha_run WHERE user_id = g.id OR flow_id IN ({_HERS})) AS runs,
  ARRAY(SELECT endpoint_name::text FROM flow WHERE user_id IN (g.id, t.id) AND endpoint_name IS NOT NULL
    GROUP BY 1 HAVING count(*) > 1) AS endpoints
FROM "user" g, "user" t WHERE (g.id, t.id) = (%(giver)s, %(taker)s)
"""
# Each place that can name her files: its table, its column, and which rows.
_GRAPHS = (
    ("flow", "data", "user_id = %(giver)s"),
    ("flow_version", "data", f"flow_id IN ({_HERS})"),
    ("message", "files", f"flow_id IN ({_HERS}) AND strpos(files::text, %(giver)s) > 0"),
)
_LENT = """
SELECT c.flow_id::text AS id, c.lent, f.user_id = %(giver)s AS hers FROM langflow_ha_coauthored c JOIN flow f ON f.id = c.flow_id
WHERE strpos(c.lent::text, %(giver)s) > 0
"""
# An empty project is left behind if the taker has one of its name, as everybody has a first one.
_PROJECTS = """
SELECT id::text, name FROM folder p WHERE user_id = %(giver)s AND (EXISTS (SELECT FROM flow WHERE folder_id = p.id)
  OR EXISTS (SELECT FROM folder WHERE parent_id = p.id) OR name NOT IN (SELECT name FROM folder WHERE user_id = %(taker)s))
ORDER BY name
"""
_OWNED = "SELECT id::text, name FROM {} WHERE user_id = %(giver)s ORDER BY name"
# A trigger's connection is a credential. A waiting event's copy of its flow has the old storage keys.
_FOLLOW = f"""
UPDATE message SET user_id = %(taker)s WHERE user_id = %(giver)s AND flow_id IN ({_HERS});
UPDATE job SET user_id = %(taker)s WHERE user_id = %(giver)s AND flow_id IN ({_HERS});
UPDATE langflow_ha_share SET owner = %(taker)s WHERE owner = %(giver)s;
UPDATE langflow_ha_coauthored SET owner = %(taker)s WHERE owner = %(giver)s AND flow_id IN ({_HERS});
DELETE FROM langflow_ha_accepted WHERE id IN (
  SELECT e.id FROM trigger_event e JOIN trigger t ON t.id = e.trigger_id WHERE t.user_id = %(giver)s);
UPDATE flow SET fs_path = NULL WHERE user_id = %(giver)s AND fs_path IS NOT NULL
"""
_TRIGGERS = """
UPDATE trigger t SET user_id = %(taker)s, connection_id = (SELECT id FROM connection WHERE id = t.connection_id AND owner_id IS NULL),
  state = CASE WHEN t.connection_id IN (SELECT id FROM connection WHERE owner_id IS NOT NULL) THEN 'needs_reconnect' ELSE t.state END
FROM flow f WHERE f.id = t.flow_id AND f.user_id = %(giver)s RETURNING t.name || ' of ' || f.name AS name, t.state
"""
_CREDENTIALS = """
SELECT 'variable' AS kind, name, name IN (SELECT name FROM variable WHERE user_id = %(taker)s AND value <> '') AS has
FROM variable WHERE user_id = %(giver)s AND value <> '' AND NOT starts_with(name, '__')
UNION ALL SELECT 'MCP server', name, name IN (SELECT name FROM mcp_server WHERE user_id = %(taker)s)
FROM mcp_server WHERE user_id = %(giver)s
UNION ALL SELECT 'connection', name, (provider_key, name) IN (SELECT provider_key, name FROM connection WHERE owner_id = %(taker)s)
FROM connection WHERE owner_id = %(giver)s
UNION ALL SELECT 'API key', coalesce(name, id::text), NULL FROM apikey WHERE user_id = %(giver)s AND is_active
ORDER BY 1, 2
"""


@dataclass
class _Transfer:
    cursor: Any
    storage: Storage
    giver: Row
    taker: Row
    files: dict[str, str] = field(default_factory=dict)
    """The new storage key of each old one."""
    bases: dict[str, str] = field(default_factory=dict)

    @property
    def mark(self) -> str:
        """It becomes part of file names."""
        return "from " + re.sub(r"[^\w@-]+", "_", self.giver["name"])[:40]

    def sql(self, statement: str, **values: object) -> list[Row]:
        return rows(
            self.cursor, statement, giver=self.giver["id"], taker=self.taker["id"], **values
        )

    def moved(self, kind: str, name: str, new: str, note: str | None = None) -> Row:
        result = f"moved from {self.giver['name']} to {self.taker['name']}"
        notes = "; ".join(filter(None, [f"now named {new}" * (new != name), note]))
        return {"kind": kind, "name": name, "result": result, "note": notes or None}

    def refuse_obstacles(self) -> None:
        giver, taker, (found,) = self.giver["name"], self.taker["name"], self.sql(_OBSTACLES)
        if len({self.giver["id"], self.taker["id"]} - {KIT_ID}) < 2:
            raise RefusedError("name two different accounts, and not the kit's own")
        problems = {
            f"{taker} is disabled, so the flows would stay stopped; run `users enable`": not found[
                "is_active"
            ],
            f"{taker} is a superuser, so code that {giver} has saved but may not run would run; "
            "choose an ordinary account": found["gains_rights"],
            f"both have a flow at the endpoint {', '.join(found['endpoints'])}; one of them must rename it": found[
                "endpoints"
            ],
            f"{found['runs']} runs of {giver} or of their flows have not ended, and would fail; "
            "repeat this when they have, if need be after `users disable` or `runs cancel`": found[
                "runs"
            ],
        }
        if refusals := [text for text, holds in problems.items() if holds]:
            raise RefusedError("\n".join(refusals))

    def graphs(self, lock: str = "") -> Iterator[tuple[str, str, str, str]]:
        """Yield the table, column, ID and text of her graphs, with one in memory at a time."""
        for table, column, condition in _GRAPHS:
            read = f"SELECT {column}::text AS text FROM {table} WHERE id = %(id)s AND {column} IS NOT NULL {lock}"
            for row in self.sql(f"SELECT id::text FROM {table} WHERE {condition}"):
                yield from (
                    (table, column, row["id"], each["text"]) for each in self.sql(read, **row)
                )

    def copy_files(self) -> list[tuple[Row, str]]:
        """Copy her listed files, and the unlisted ones that her flows and chats name. Return each row with its new name."""
        listed = "SELECT id::text, name, path FROM file WHERE user_id = %(giver)s AND NOT starts_with(name, '_mcp_servers')"
        files = {row["path"]: row for row in self.sql(listed)}
        keys = set(files).union(*(graphs.keys(text) for *_, text in self.graphs()))
        taken, renamed = taken_names(self.cursor, "file", self.taker["id"]), []
        for prefix in ("", "user-"):
            source, target = (prefix + user["id"] for user in (self.giver, self.taker))
            stored = self.storage.names(source)
            taken |= {PurePosixPath(name).stem for name in self.storage.names(target)}
            for key in sorted(key for key in keys if key.startswith(f"{source}/")):
                name = key.partition("/")[2]
                stem, new = claim_file_name(name, taken, self.mark)
                if name in stored:
                    self.storage.copy(key, f"{target}/{new}")
                    self.storage.discard(key)
                self.files[key] = f"{target}/{new}"
                renamed += [(files[key], stem)] if key in files else []
        return renamed

    def move_files(self, renamed: list[tuple[Row, str]]) -> Iterator[Row]:
        move = "UPDATE file SET (user_id, name, path) = (%(taker)s, %(name)s, %(path)s) WHERE id = %(id)s"
        for file, name in renamed:
            self.sql(move, id=file["id"], name=name, path=(path := self.files[file["path"]]))
            yield self.moved("file", PurePosixPath(file["path"]).name, PurePosixPath(path).name)

    def move_bases(self) -> Iterator[Row]:
        taken = taken_names(self.cursor, "knowledge_base", self.taker["id"])
        move = """
        UPDATE knowledge_base SET (user_id, name) = (%(taker)s, %(new)s) WHERE id = %(id)s;
        UPDATE ingestion_run SET (user_id, kb_name) = (%(taker)s, %(new)s) WHERE kb_id = %(id)s;
        UPDATE memory_base SET kb_name = %(new)s WHERE (user_id, kb_name) = (%(giver)s, %(name)s)"""
        for base in self.sql(
            "SELECT id::text, name, backend_type FROM knowledge_base WHERE user_id = %(giver)s ORDER BY name"
        ):
            if base["backend_type"] != "postgres":
                note = (
                    f"it is in {base['backend_type']}, so {self.taker['name']} must create it again"
                )
                yield {
                    "kind": "knowledge base",
                    "name": base["name"],
                    "result": "stays",
                    "note": note,
                }
                continue
            new = self.bases[base["name"]] = claim_name(base["name"], taken, "moved", "{}_{}")
            self.sql(move, new=new, **base)
            yield self.moved("knowledge base", base["name"], new)

    def rewrite(
        self, table: str, column: str, id_: str, text: str, lent: Row | None = None
    ) -> None:
        """In another user's flow, only what she has `lent` it changes."""
        files = {k: v for k, v in self.files.items() if f"file:{k}" in lent} if lent else self.files
        bases = {k: v for k, v in self.bases.items() if f"base:{k}" in lent} if lent else self.bases
        if (new := graphs.rewritten(text, files, bases)) != text:
            # An open editor must not save the old graph over it.
            token = ", version_token = gen_random_uuid()" * (table == "flow")
            self.sql(
                f"UPDATE {table} SET {column} = %(new)s{token} WHERE id = %(id)s", new=new, id=id_
            )

    def rewrite_graphs(self) -> None:
        for graph in self.graphs("FOR NO KEY UPDATE"):
            self.rewrite(*graph)
        things = {f"file:{old}": f"file:{new}" for old, new in self.files.items()}
        things |= {f"base:{old}": f"base:{new}" for old, new in self.bases.items()}
        for flow in self.sql(_LENT):
            hers = {
                t: by for t, by in flow["lent"].items() if by == self.giver["id"] and t in things
            }
            if hers and not flow["hers"]:
                (stored,) = self.sql(
                    "SELECT data::text FROM flow WHERE id = %(id)s FOR NO KEY UPDATE", **flow
                )
                self.rewrite("flow", "data", flow["id"], stored["data"], hers)
            lent = {t: by for t, by in flow["lent"].items() if t not in hers}
            lent |= {things[thing]: self.taker["id"] for thing in hers}
            update = "UPDATE langflow_ha_coauthored SET lent = %(lent)s WHERE flow_id = %(id)s"
            self.sql(update, lent=json.dumps(lent), id=flow["id"])

    def move_triggers(self) -> Iterator[Row]:
        for trigger in self.sql(_TRIGGERS):
            note = "it needs a connection" if trigger["state"] == "needs_reconnect" else None
            yield self.moved("trigger", trigger["name"], trigger["name"], note)

    def move(self, kind: str, table: str, query: str = "", more: str = "") -> Iterator[Row]:
        taken = taken_names(self.cursor, table, self.taker["id"])
        update = f"UPDATE {table} SET user_id = %(taker)s, name = %(new)s{more} WHERE id = %(id)s"
        for row in self.sql(query or _OWNED.format(table)):
            self.sql(update, new=(new := claim_name(row["name"], taken, self.mark)), **row)
            yield self.moved(kind, row["name"], new)

    def credentials(self) -> Iterator[Row]:
        taker = self.taker["name"]
        notes = {
            None: f"its callers need a key of {taker}",
            True: f"the flows now use {taker}'s of that name",
            False: f"{taker} must supply it",
        }
        for row in self.sql(_CREDENTIALS):
            yield {
                "kind": row["kind"],
                "name": row["name"],
                "result": "stays",
                "note": notes[row["has"]],
            }


def transfer(cursor: Any, storage: Storage, giver: str, taker: str) -> list[Row]:
    """Return what has moved, and what stays. The files are copied before any row is locked."""
    work = _Transfer(cursor, storage, find(cursor, "user", giver), find(cursor, "user", taker))
    work.refuse_obstacles()
    renamed = work.copy_files()
    work.refuse_obstacles()
    data = [*work.move_files(renamed), *work.move_bases()]
    work.rewrite_graphs()
    work.sql(_FOLLOW)
    data += [*work.move_triggers(), *work.move("memory base", "memory_base")]
    projects = list(work.move("project", "folder", _PROJECTS, ", is_personal = false"))
    results = [*projects, *work.move("flow", "flow"), *data, *work.credentials()]
    # Last, because the other database cannot roll back with this one.
    storage.move_bases(work.giver["id"], work.taker["id"], work.bases)
    return results
