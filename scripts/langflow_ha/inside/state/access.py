"""The last change of each account, API key, share and team member, which a restore carries from the replaced database into the restored one.

A row that is merely absent proves nothing, because an earlier restore may have lost it. So triggers record each change.
The later one wins, which makes it safe to carry a record twice, or one of another database.
"""

# ruff: noqa: S608 - only constants and Base64 are interpolated

from base64 import b64encode
from collections.abc import Iterable

from langflow_ha.inside.state import logins, shares

# A key has only `active`. The row without it is the record's origin, which a database shares with its backups.
TABLE = """
CREATE TABLE IF NOT EXISTS langflow_ha_access (
  id uuid PRIMARY KEY, changed timestamptz NOT NULL, active boolean, superuser boolean, password text);
INSERT INTO langflow_ha_access SELECT gen_random_uuid(), now()
WHERE NOT EXISTS (SELECT FROM langflow_ha_access WHERE active IS NULL);
"""
_REPLACING = """ON CONFLICT (id) DO UPDATE SET (changed, active, superuser, password)
  = (excluded.changed, excluded.active, excluded.superuser, excluded.password)"""
TRIGGERS = f"""
CREATE OR REPLACE FUNCTION langflow_ha_account() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF (NEW.is_active, NEW.is_superuser, NEW.password) IS DISTINCT FROM (OLD.is_active, OLD.is_superuser, OLD.password) THEN
    INSERT INTO langflow_ha_access VALUES (OLD.id, clock_timestamp(), NEW.is_active IS TRUE,
      coalesce(NEW.is_superuser, OLD.is_superuser), coalesce(NEW.password, OLD.password)) {_REPLACING};
  END IF;
  RETURN NULL;
END $body$;
CREATE OR REPLACE TRIGGER langflow_ha_account AFTER UPDATE OR DELETE ON "user"
  FOR EACH ROW EXECUTE FUNCTION langflow_ha_account();
CREATE OR REPLACE FUNCTION langflow_ha_key() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF NEW.is_active IS DISTINCT FROM OLD.is_active THEN
    INSERT INTO langflow_ha_access VALUES (OLD.id, clock_timestamp(), NEW.is_active IS TRUE) {_REPLACING};
  END IF;
  RETURN NULL;
END $body$;
CREATE OR REPLACE TRIGGER langflow_ha_key AFTER UPDATE OR DELETE ON apikey FOR EACH ROW EXECUTE FUNCTION langflow_ha_key();
"""
READ = """
SET statement_timeout = '60s';
SELECT jsonb_build_object(
  'changes', (SELECT jsonb_agg(a ORDER BY id) FROM langflow_ha_access a),
  'logouts', (SELECT coalesce(jsonb_agg(e ORDER BY id), '[]') FROM langflow_ha_logout e));
"""
"""The psql script that prints a reading. It has password hashes."""


def carry(readings: Iterable[str]) -> str:
    """Return the psql script that revokes what the readings have revoked, and prints a report as JSON.

    An empty reading stands for a database that could not be read. The script grants nothing, because a restore may be
    meant to undo a grant.
    """
    # A flow can write the record, so none of it may reach psql as text.
    given = b64encode(f"[{','.join(text or '{}' for text in readings)}]".encode()).decode()
    return rf"""
\set VERBOSITY terse
-- The standbys are not cloned yet.
SET synchronous_commit = local;
SET statement_timeout = '600s';
SET client_min_messages = warning;
SELECT to_regclass('apikey') IS NOT NULL AS has_accounts \gset
\if :has_accounts
{logins.TABLE}{TABLE}
CREATE TEMP TABLE reading AS SELECT jsonb_array_elements(convert_from(decode('{given}', 'base64'), 'UTF8')::jsonb) AS body;
SELECT coalesce(bool_and(EXISTS (
  SELECT FROM jsonb_populate_recordset(NULL::langflow_ha_access, body -> 'changes') c JOIN langflow_ha_access USING (id)
  WHERE c.active IS NULL)), false) AS complete
FROM reading \gset

CREATE TEMP TABLE newer AS SELECT DISTINCT ON (id) c.*
FROM reading, jsonb_populate_recordset(NULL::langflow_ha_access, body -> 'changes') c
WHERE NOT EXISTS (SELECT FROM langflow_ha_access a WHERE a.id = c.id AND a.changed >= c.changed)
ORDER BY id, changed DESC;

SELECT to_regclass('langflow_ha_share') IS NOT NULL AND to_regclass('authz_share') IS NOT NULL AS has_shares,
  '{{}}' AS sharing \gset
\if :has_shares
WITH shares AS (
  DELETE FROM langflow_ha_share a USING newer n, ({shares.SUBJECTS}) s WHERE a.id = n.id AND s.id = n.id RETURNING s.name
), members AS (
  DELETE FROM authz_team_member m USING newer n, authz_team t, "user" u
  WHERE m.id = n.id AND t.id = m.team_id AND u.id = m.user_id RETURNING format('%s of %s', u.username, t.adom_name) AS name
), teams AS (
  UPDATE authz_team t SET is_active = false FROM newer n WHERE t.id = n.id AND t.is_active AND NOT n.active
  RETURNING format('all of %s', t.adom_name) AS name
)
SELECT jsonb_build_object('shares', ARRAY(SELECT name FROM shares ORDER BY 1),
  'members', ARRAY(SELECT name FROM members UNION SELECT name FROM teams ORDER BY 1)) AS sharing \gset
\endif

WITH accounts AS (
  UPDATE "user" u
  SET is_active = u.is_active AND n.active, is_superuser = u.is_superuser AND n.superuser, password = n.password
  FROM newer n JOIN "user" was USING (id) WHERE u.id = n.id
  RETURNING u.username, u.is_active < was.is_active AS disabled, u.is_superuser < was.is_superuser AS demoted,
    u.password <> was.password AS replaced
), keys AS (
  UPDATE apikey k SET is_active = false FROM newer n, "user" u
  WHERE k.id = n.id AND k.is_active AND NOT n.active AND u.id = k.user_id
  RETURNING format('%s of %s', k.name, u.username) AS name
)
SELECT :'sharing'::jsonb || jsonb_build_object('complete', :'complete'::boolean,
  'disabled', ARRAY(SELECT username FROM accounts WHERE disabled ORDER BY 1),
  'demoted', ARRAY(SELECT username FROM accounts WHERE demoted ORDER BY 1),
  'passwords', ARRAY(SELECT username FROM accounts WHERE replaced ORDER BY 1),
  'keys', ARRAY(SELECT name FROM keys ORDER BY 1));

-- Also for accounts and keys that the backup lacks, because the next restore may bring them back.
INSERT INTO langflow_ha_access SELECT * FROM newer {_REPLACING};
INSERT INTO langflow_ha_logout AS known SELECT DISTINCT ON (id) e.*
FROM reading, jsonb_populate_recordset(NULL::langflow_ha_logout, body -> 'logouts') e ORDER BY id, ended DESC
ON CONFLICT (id) DO UPDATE SET ended = greatest(known.ended, excluded.ended);
\if :complete
\else
{logins.END_ALL}
\endif
DROP TABLE reading, newer;
\endif
"""
