"""What users have deleted, for `langflow-ha flows restore` and `files restore`. See docs/tickets.md."""

# ruff: noqa: S608 - only constants are interpolated

from langflow_ha.inside.state.accounts import KIT_ID

DAYS = 14
KEPT = f"deleted > now() - interval '{DAYS} days'"
CONTENT = ".deleted-{}"
"""The name of a deleted file's content, by its ID. It stays in its owner's folder, which an erasure removes."""
PARTS = ("flow_version", "trigger")
"""The tables whose rows come back with their flow, if they were deleted with it."""

# `kind` is a table's name, and `content` its row as JSON. `parent` is a flow's project, or a part's flow. The rows of
# one transaction have the same time.
TABLE = """
CREATE TABLE IF NOT EXISTS langflow_ha_deleted (
  kind text, id uuid, deleted timestamptz NOT NULL, owner uuid NOT NULL, parent uuid, name text, content text NOT NULL,
  PRIMARY KEY (kind, id));
CREATE INDEX IF NOT EXISTS langflow_ha_deleted_parent ON langflow_ha_deleted (parent);
"""
_REPLACING = """ON CONFLICT (kind, id) DO UPDATE SET (deleted, owner, parent, name, content)
  = (excluded.deleted, excluded.owner, excluded.parent, excluded.name, excluded.content)"""
# An erasure deletes the account last.
TRIGGERS = f"""
CREATE OR REPLACE FUNCTION langflow_ha_deleted() RETURNS trigger LANGUAGE plpgsql AS $body$
DECLARE
  whose uuid;
  within uuid;
  title text;
BEGIN
  IF TG_TABLE_NAME = 'user' THEN
    DELETE FROM langflow_ha_deleted WHERE owner = OLD.id;
  ELSIF TG_TABLE_NAME IN {PARTS} THEN
    SELECT user_id, id INTO whose, within FROM flow WHERE id = OLD.flow_id;
  ELSE
    SELECT OLD.user_id, OLD.name INTO whose, title;
    IF TG_TABLE_NAME = 'flow' THEN
      within := OLD.folder_id;
    END IF;
  END IF;
  IF whose <> '{KIT_ID}' THEN
    INSERT INTO langflow_ha_deleted VALUES (TG_TABLE_NAME, OLD.id, now(), whose, within, title, to_json(OLD)) {_REPLACING};
  END IF;
  RETURN NULL;
EXCEPTION WHEN OTHERS THEN
  RAISE WARNING 'the trigger % failed with SQLSTATE %', TG_NAME, SQLSTATE;
  RETURN NULL;
END $body$;
DO $deleted$ DECLARE
  found_table regclass;
BEGIN
  FOR found_table IN SELECT to_regclass(name) FROM unnest(ARRAY{["user", "folder", "flow", *PARTS]}) name
    WHERE to_regclass(name) IS NOT NULL
  LOOP
    EXECUTE format('CREATE OR REPLACE TRIGGER langflow_ha_deleted AFTER DELETE ON %s
      FOR EACH ROW EXECUTE FUNCTION langflow_ha_deleted()', found_table);
  END LOOP;
END $deleted$;
"""
# Only a file whose content is kept gets a row. The list of a user's MCP servers has secrets, and each upload replaces it.
KEEP_FILE = f"""
INSERT INTO langflow_ha_deleted SELECT 'file', id, now(), user_id, NULL, :name, to_json(f) FROM file f
WHERE user_id = CAST(right(:folder, 36) AS uuid) AND regexp_replace(path, '.*/', '') = :name
  AND user_id <> '{KIT_ID}' AND NOT starts_with(name, '_mcp_servers')
{_REPLACING} RETURNING id
"""
# LangFlow runs this one, because the content has to go too.
FORGET_FILES = f"""
DELETE FROM langflow_ha_deleted WHERE ctid = ANY (ARRAY(
  SELECT ctid FROM langflow_ha_deleted WHERE kind = 'file' AND NOT {KEPT} LIMIT 20 FOR UPDATE SKIP LOCKED))
RETURNING id, split_part(CAST(content AS json) ->> 'path', '/', 1)
"""
FORGET = f"""
DELETE FROM langflow_ha_deleted WHERE ctid = ANY (ARRAY(
  SELECT ctid FROM langflow_ha_deleted d WHERE kind <> 'file' AND (NOT {KEPT} OR kind IN {PARTS} AND NOT EXISTS (
    SELECT FROM langflow_ha_deleted f WHERE (f.kind, f.id, f.deleted) = ('flow', d.parent, d.deleted)))
  LIMIT 100 FOR UPDATE SKIP LOCKED))
RETURNING id
"""
