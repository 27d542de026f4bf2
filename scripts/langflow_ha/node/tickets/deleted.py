"""List, restore and purge what `inside/state/deleted.py` has kept. `subject` is "flow", which includes projects, or "file"."""

# ruff: noqa: S608 - only constants and the names of columns are interpolated

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import Any
from uuid import uuid4

from langflow_ha.inside.state.deleted import CONTENT, DAYS, KEPT, PARTS
from langflow_ha.node.tickets.names import (
    RefusedError,
    Row,
    claim_file_name,
    claim_name,
    optional_id,
    rows,
    taken_names,
)
from langflow_ha.node.tickets.storage import Storage

_TABLES = {"flow": ["flow", "folder"], "file": ["file"]}
_KINDS = {"flow": "flow", "folder": "project", "file": "file"}
_MARK = "restored"
# `holder` has that ID now. An account that is being erased has nothing to restore.
_FOUND = f"""
SELECT d.kind, d.id::text, d.name, u.username AS owner, d.owner::text AS owner_id, d.deleted, d.parent::text,
  coalesce((SELECT name FROM folder WHERE id = d.parent),
    (SELECT name FROM langflow_ha_deleted WHERE (kind, id) = ('folder', d.parent))) AS project,
  (CASE d.kind WHEN 'flow' THEN (SELECT user_id FROM flow WHERE id = d.id) WHEN 'file' THEN (SELECT user_id FROM file WHERE id = d.id)
    ELSE (SELECT user_id FROM folder WHERE id = d.id) END)::text AS holder
FROM langflow_ha_deleted d JOIN "user" u ON u.id = d.owner
WHERE d.kind = ANY (%(tables)s) AND {KEPT} AND (%(owner)s IS NULL OR d.owner = %(owner)s) AND ({{}}) AND NOT EXISTS (
  SELECT FROM data_subject_request
  WHERE (subject_type, subject_user_id) = ('builder', d.owner) AND status IN ('approved', 'erasing'))
ORDER BY d.deleted DESC, d.kind DESC, d.name
"""
_CONTAINING = "strpos(lower(concat_ws(' ', d.name, d.id)), lower(%(text)s)) > 0"
_NAMED = "%(text)s IN (d.name, d.id::text)"
_WITH_PROJECT = """(d.parent, d.deleted) = (
  SELECT id, deleted FROM langflow_ha_deleted WHERE (kind, id) = ('folder', %(text)s::uuid))"""
_CONTENT = "SELECT content FROM langflow_ha_deleted WHERE (kind, id) = (%(kind)s, %(id)s)"
_PARTS = """
SELECT content FROM langflow_ha_deleted WHERE (kind, parent, deleted) = (%(part)s, %(id)s, %(deleted)s)
"""
_COLUMNS = """
SELECT attname AS name, atttypid IN ('json'::regtype, 'jsonb'::regtype) AS is_json FROM pg_attribute
WHERE attrelid = %(table)s::regclass AND attnum > 0 AND NOT attisdropped
"""
# The references that LangFlow would have emptied meanwhile.
_OPTIONAL = """
SELECT a.attname AS name, c.confrelid::regclass::text AS target FROM pg_constraint c
JOIN pg_attribute a ON (a.attrelid, a.attnum) = (c.conrelid, c.conkey[1])
WHERE c.conrelid = %(table)s::regclass AND c.contype = 'f' AND NOT a.attnotnull
"""
_OWN_PROJECT = """
SELECT id::text, name FROM folder WHERE user_id = %(user)s AND (id = %(id)s OR name = %(name)s)
"""


def _find(cursor: Any, subject: str, condition: str, text: str, owner: str) -> list[Row]:
    values = {"tables": _TABLES[subject], "owner": optional_id(cursor, "user", owner)}
    return rows(cursor, _FOUND.format(condition), text=text, **values)


def _shown(found: Row, **more: object) -> Row:
    project = {} if found["kind"] == "file" else {"project": found["project"]}
    named = {"kind": _KINDS[found["kind"]], "name": found["name"], "owner": found["owner"]}
    return named | project | more | {"id": found["id"]}


def listed(cursor: Any, subject: str, text: str, owner: str, limit: int) -> list[Row]:
    """Return the newest that have `text` in their name or ID."""
    found = _find(cursor, subject, _CONTAINING, text, owner)
    return [_shown(each, deleted=each["deleted"]) for each in found if not each["holder"]][:limit]


def _chosen(cursor: Any, subject: str, name: str, owner: str) -> list[Row]:
    """Return the one that is meant, if any. A project is followed by the flows that were deleted with it."""
    found = _find(cursor, subject, _NAMED, name, owner)
    if len(found) > 1:
        some = ", ".join(f"{each['id']} of {each['owner']}" for each in found[:5])
        raise RefusedError(
            f"{len(found)} deleted {subject}s are named {name!r}, the newest first: {some}; give --owner or the ID"
        )
    if found and found[0]["kind"] == "folder":
        found += _find(cursor, subject, _WITH_PROJECT, found[0]["id"], found[0]["owner_id"])
    return found


def _stored(cursor: Any, found: Row) -> Row:
    return dict(json.loads(rows(cursor, _CONTENT, **found)[0]["content"]))


def _insert(cursor: Any, table: str, row: Row) -> None:
    """An upgrade of LangFlow may have changed the columns since."""
    for reference in rows(cursor, _OPTIONAL, table=table):
        exists = f"SELECT id FROM {reference['target']} WHERE id = %(id)s"
        if row.get(name := reference["name"]) and not rows(cursor, exists, id=row[name]):
            row[name] = None
    values = {
        name: json.dumps(row[name]) if column["is_json"] and row[name] is not None else row[name]
        for column in rows(cursor, _COLUMNS, table=table)
        if (name := column["name"]) in row
    }
    names = ", ".join(f'"{name}"' for name in values)
    cursor.execute(f"INSERT INTO {table} ({names}) VALUES %s", [tuple(values.values())])


def _restore_project(cursor: Any, found: Row, _: Storage) -> Row:
    name = claim_name(found["name"], taken_names(cursor, "folder", found["owner_id"]), _MARK)
    _insert(cursor, "folder", _stored(cursor, found) | {"name": name, "is_personal": False})
    return {"name": name}


def _project_of(cursor: Any, flow: Row, storage: Storage) -> Row:
    """Return a flow's project, which comes back too. If it is another user's by now, the flow gets a new one."""
    user, name = flow["owner_id"], "Restored flows"
    for project in _find(cursor, "flow", _NAMED, flow["parent"] or "", user):
        if not project["holder"]:
            _restore_project(cursor, project, storage)
    found = rows(cursor, _OWN_PROJECT, user=user, id=flow["parent"], name=name)
    if found:
        return min(found, key=lambda project: project["id"] != flow["parent"])
    new = {"id": str(uuid4()), "name": name, "user_id": user, "is_personal": False}
    _insert(cursor, "folder", new)
    return new


def _restore_parts(cursor: Any, flow: Row) -> Iterator[str]:
    """A trigger comes back paused, because it would start runs that nobody expects."""
    for part in PARTS:
        for stored in rows(cursor, _PARTS, part=part, **flow):
            row = json.loads(stored["content"])
            if row.get("state") == "active":
                row["state"] = "paused"
                yield f"the trigger {row['name']} is paused"
            _insert(cursor, part, row)


def _restore_flow(cursor: Any, found: Row, storage: Storage) -> Row:
    flow, user, notes = _stored(cursor, found), found["owner_id"], []
    project = _project_of(cursor, found, storage)
    flow["name"] = claim_name(flow["name"], taken_names(cursor, "flow", user), _MARK)
    endpoint = flow["endpoint_name"]
    if endpoint and endpoint in taken_names(cursor, "flow", user, "endpoint_name"):
        notes.append(f"another flow has its endpoint {endpoint}")
        flow["endpoint_name"] = None
    _insert(cursor, "flow", flow | {"folder_id": project["id"]})
    notes += _restore_parts(cursor, found)
    return {"name": flow["name"], "project": project["name"], "note": "; ".join(notes) or None}


def _content_key(file: Row) -> str:
    return str(PurePosixPath(file["path"]).with_name(CONTENT.format(file["id"])))


def _restore_file(cursor: Any, found: Row, storage: Storage) -> Row:
    file = _stored(cursor, found)
    folder, _, content = (source := _content_key(file)).partition("/")
    if content not in (stored := storage.names(folder)):
        raise RefusedError(
            f"the storage lacks the content of {found['name']!r}; see 'Restore files' in docs/backup.md"
        )
    taken = taken_names(cursor, "file", found["owner_id"])
    stem, name = file["name"], found["name"]
    if stem in taken or name in stored:
        stem, name = claim_file_name(name, taken | {PurePosixPath(n).stem for n in stored}, _MARK)
    storage.copy(source, f"{folder}/{name}")
    storage.discard(source)
    _insert(cursor, "file", file | {"name": stem, "path": f"{folder}/{name}"})
    return {"name": name}


_RESTORERS = {"folder": _restore_project, "flow": _restore_flow, "file": _restore_file}


def restore(cursor: Any, storage: Storage, subject: str, name: str, owner: str) -> list[Row]:
    """Bring it back with its ID. If its name is taken, it gets another, and nothing that exists changes."""
    if not (chosen := _chosen(cursor, subject, name, owner)):
        raise RefusedError(
            f"no {subject} {name!r} was deleted in the last {DAYS} days; `{subject}s deleted` lists them, "
            "and docs/backup.md covers older ones"
        )
    results = []
    for found in chosen:
        if found["holder"]:
            note = None if found["holder"] == found["owner_id"] else "another user has this ID"
            results.append(_shown(found, result="exists", note=note))
        else:
            restored = _RESTORERS[found["kind"]](cursor, found, storage)
            results.append(_shown(found, result="restored", note=None) | restored)
    return results


def purge(cursor: Any, storage: Storage, subject: str, name: str, owner: str) -> list[Row]:
    """Delete it for good. A flow's parts follow in the next cleanup."""
    chosen = _chosen(cursor, subject, name, owner)
    for found in chosen:
        if found["kind"] == "file":
            storage.discard(_content_key(_stored(cursor, found)))
        rows(
            cursor, "DELETE FROM langflow_ha_deleted WHERE (kind, id) = (%(kind)s, %(id)s)", **found
        )
    return [_shown(found, result="purged") for found in chosen]
