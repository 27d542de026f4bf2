"""Which logins have ended. A password login begins and ends by the database's clock, so the nodes' do not matter."""

# ruff: noqa: S608 - only constants are interpolated

_EVERYBODY = "'00000000-0000-0000-0000-000000000000'"

# A row ends the logins that began before it. Its `id` is everybody's, a user's or one login's.
TABLE = """
CREATE TABLE IF NOT EXISTS langflow_ha_logout (id uuid PRIMARY KEY, ended float8 NOT NULL, expires timestamptz);
CREATE INDEX IF NOT EXISTS langflow_ha_logout_expiry ON langflow_ha_logout (expires);
"""
# A trigger, so that LangFlow's routes, the kit's commands and an operator's SQL all have the same effect.
TRIGGER = """
CREATE OR REPLACE FUNCTION langflow_ha_logout() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF NEW.password IS DISTINCT FROM OLD.password OR (OLD.is_active AND NOT NEW.is_active) THEN
    INSERT INTO langflow_ha_logout VALUES (NEW.id, extract(epoch FROM clock_timestamp()))
      ON CONFLICT (id) DO UPDATE SET ended = excluded.ended;
  END IF;
  RETURN NULL;
END $body$;
CREATE OR REPLACE TRIGGER langflow_ha_logout AFTER UPDATE ON "user" FOR EACH ROW EXECUTE FUNCTION langflow_ha_logout();
"""
# The row expires with the login's last token. Without `seconds`, it stays.
END_ONE = """
WITH expired AS (DELETE FROM langflow_ha_logout WHERE expires < now())
INSERT INTO langflow_ha_logout VALUES (:login, 'infinity', now() + CAST(:seconds AS float8) * interval '1 s')
ON CONFLICT DO NOTHING
"""
_LATER = "ON CONFLICT (id) DO UPDATE SET ended = greatest(langflow_ha_logout.ended, excluded.ended)"
# For logins that share an ID. A provider's clock may be ahead of the database's.
END_SO_FAR = f"""
INSERT INTO langflow_ha_logout VALUES (:login, greatest(extract(epoch FROM now()), CAST(:began AS float8) + 1)) {_LATER}
"""
END_ALL = f"""
INSERT INTO langflow_ha_logout VALUES ({_EVERYBODY}, extract(epoch FROM clock_timestamp())) {_LATER};
"""
# The start of the transaction, so a password that changes while it is checked ends the new login too.
BEGAN = "SELECT extract(epoch FROM now())::float8"
# A condition for the query of the user that every request makes anyway.
GOES_ON = f"""
NOT EXISTS (SELECT FROM langflow_ha_logout e WHERE e.id IN (:login, "user".id, {_EVERYBODY}) AND e.ended > :began)
"""
