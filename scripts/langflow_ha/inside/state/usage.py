"""The tokens of each model call, added up by day. LangFlow's own record is the trace, which ends with its flow."""

USER = "user.id"
"""The attribute of a span that the patch `traced_users` sets."""
# Each connection has its own rows, so that no run waits for another's transaction.
TABLE = """
CREATE TABLE IF NOT EXISTS langflow_ha_usage (
  day date, user_id uuid, flow_id uuid, model text, backend int, calls bigint NOT NULL, input bigint NOT NULL,
  output bigint NOT NULL, PRIMARY KEY (day, user_id, flow_id, model, backend)) WITH (fillfactor = 70);
"""
# A component's span repeats the tokens of its calls, but has no operation.
TRIGGER = f"""
CREATE OR REPLACE FUNCTION langflow_ha_count() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF NEW.attributes ->> 'gen_ai.operation.name' IS NOT NULL THEN
    INSERT INTO langflow_ha_usage AS u
    SELECT (NEW.start_time AT TIME ZONE 'UTC')::date, coalesce((NEW.attributes ->> '{USER}')::uuid, f.user_id), f.id,
      left(coalesce(NEW.attributes ->> 'gen_ai.response.model', ''), 200), pg_backend_pid(), 1,
      coalesce((NEW.attributes ->> 'gen_ai.usage.input_tokens')::bigint, 0),
      coalesce((NEW.attributes ->> 'gen_ai.usage.output_tokens')::bigint, 0)
    FROM trace t JOIN flow f ON f.id = t.flow_id WHERE t.id = NEW.trace_id
    ON CONFLICT (day, user_id, flow_id, model, backend) DO UPDATE
      SET (calls, input, output) = (u.calls + 1, u.input + excluded.input, u.output + excluded.output);
  END IF;
  RETURN NULL;
EXCEPTION WHEN OTHERS THEN
  RAISE WARNING 'the trigger % failed with SQLSTATE %', TG_NAME, SQLSTATE;
  RETURN NULL;
END $body$;
DO $usage$ BEGIN
  IF to_regclass('span') IS NOT NULL THEN
    CREATE OR REPLACE TRIGGER langflow_ha_count AFTER INSERT ON span FOR EACH ROW EXECUTE FUNCTION langflow_ha_count();
  END IF;
END $usage$;
"""  # noqa: S608 - a constant
