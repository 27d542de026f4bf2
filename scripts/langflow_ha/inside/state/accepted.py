"""The flow of each waiting run and trigger event, as it was when the site accepted them.

Triggers store it in the accepting transaction, so no way of submitting misses it, also in a process of an earlier
release. What was accepted before they existed has no row, and uses the saved flow.
"""

# ruff: noqa: S608 - only constants are interpolated

# `id` is a job's, or with `event` a trigger event's. A digest is not unique, because a unique index would make all
# senders wait for the transaction of the first, whose process may be frozen.
TABLES = """
CREATE TABLE IF NOT EXISTS langflow_ha_graph (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, flow_id uuid NOT NULL, digest bytea NOT NULL, data text NOT NULL);
CREATE INDEX IF NOT EXISTS langflow_ha_graph_digest ON langflow_ha_graph (flow_id, digest);
CREATE TABLE IF NOT EXISTS langflow_ha_accepted (id uuid PRIMARY KEY, event boolean NOT NULL, graph bigint NOT NULL)
  WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000);
CREATE INDEX IF NOT EXISTS langflow_ha_accepted_graph ON langflow_ha_accepted (graph);
"""
# An event's run takes the event's flow. Any other request with a flow of its own needs none.
TRIGGERS = """
CREATE OR REPLACE FUNCTION langflow_ha_keep(subject uuid, is_event boolean, of_flow uuid, content text) RETURNS void
LANGUAGE plpgsql AS $body$
DECLARE
  hash bytea := sha256(convert_to(content, 'UTF8'));
  kept bigint;
BEGIN
  IF starts_with(content, '{') THEN
    SELECT id INTO kept FROM langflow_ha_graph WHERE (flow_id, digest) = (of_flow, hash) LIMIT 1 FOR KEY SHARE SKIP LOCKED;
    IF NOT FOUND THEN
      INSERT INTO langflow_ha_graph (flow_id, digest, data) VALUES (of_flow, hash, content) RETURNING id INTO kept;
    END IF;
    INSERT INTO langflow_ha_accepted VALUES (subject, is_event, kept) ON CONFLICT (id) DO UPDATE SET graph = kept;
  END IF;
END $body$;
CREATE OR REPLACE FUNCTION langflow_ha_accept_run() RETURNS trigger LANGUAGE plpgsql AS $body$
DECLARE
  meta jsonb := NEW.job_metadata::jsonb;
  content text;
BEGIN
  IF NEW.status = 'queued' AND meta ? 'langflow_ha' THEN
    IF meta -> 'request' ? 'execution_family' THEN
      SELECT g.data INTO content FROM langflow_ha_accepted a JOIN langflow_ha_graph g ON g.id = a.graph
      WHERE a.id = substring(NEW.dedupe_key FROM '^trg:([0-9a-f-]{36})$')::uuid AND g.flow_id = NEW.flow_id;
    END IF;
    IF content IS NULL AND (meta #> '{langflow_ha,saved_flow}' = 'true' OR meta #>> '{request,data}' IS NULL) THEN
      SELECT data::text INTO content FROM flow WHERE id = NEW.flow_id;
    END IF;
    PERFORM langflow_ha_keep(NEW.job_id, false, NEW.flow_id, content);
  END IF;
  RETURN NULL;
END $body$;
CREATE OR REPLACE TRIGGER langflow_ha_accept_run AFTER INSERT ON job FOR EACH ROW EXECUTE FUNCTION langflow_ha_accept_run();
CREATE OR REPLACE FUNCTION langflow_ha_accept_event() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF TG_OP = 'DELETE' OR NEW.state NOT IN ('pending', 'claimed') THEN
    DELETE FROM langflow_ha_accepted WHERE id = OLD.id;
  ELSIF TG_OP = 'INSERT' THEN
    PERFORM langflow_ha_keep(NEW.id, true, f.id, coalesce(v.data::text, f.data::text))
    FROM trigger t JOIN flow f ON f.id = t.flow_id
      LEFT JOIN flow_version v ON (v.id, v.flow_id) = (t.flow_version_id, f.id)
    WHERE t.id = NEW.trigger_id;
  END IF;
  RETURN NULL;
END $body$;
DO $events$ BEGIN
  IF to_regclass('trigger_event') IS NOT NULL THEN
    CREATE OR REPLACE TRIGGER langflow_ha_accept_event AFTER INSERT OR UPDATE OR DELETE ON trigger_event
      FOR EACH ROW EXECUTE FUNCTION langflow_ha_accept_event();
  END IF;
END $events$;
"""
# LangFlow 1.12 has no events, and an upgrade adds their table.
INSTALLED = """(to_regclass('trigger_event') IS NULL OR EXISTS (
  SELECT FROM pg_trigger WHERE tgrelid = to_regclass('trigger_event') AND tgname = 'langflow_ha_accept_event'))"""

READ = "SELECT g.data FROM langflow_ha_accepted a JOIN langflow_ha_graph g ON g.id = a.graph WHERE a.id = :job"

_UNUSED = "NOT EXISTS (SELECT FROM langflow_ha_accepted a WHERE a.graph = g.id)"
# The second statement sees the runs that were accepted just before the first got its locks. Returns the deleted rows.
FORGET_GRAPHS = f"""
SELECT set_config('langflow_ha.unused', ARRAY(
  SELECT id FROM langflow_ha_graph g WHERE {_UNUSED} LIMIT 20 FOR UPDATE SKIP LOCKED)::text, true);
DELETE FROM langflow_ha_graph g WHERE id = ANY (current_setting('langflow_ha.unused')::bigint[]) AND {_UNUSED} RETURNING id
"""
