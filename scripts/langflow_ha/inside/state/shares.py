"""The kit's tables for sharing, and the questions that LangFlow's processes ask. See docs/sharing.md.

LangFlow's own tables hold the shares and teams. Nothing is cached, so a change counts at once on every node.
"""

# ruff: noqa: S608 - only constants are interpolated

from langflow_ha.inside.state.accounts import KIT_ID

LEVELS = {"read": "view", "execute": "run", "write": "edit", "admin": "edit"}
"""By LangFlow's `permission_level`. Only the owner shares, so `admin` adds nothing."""
# A share counts only with a row in `langflow_ha_share`, and only while `owner` has the flow or project: a deleted one's
# ID can be used again. A flow is co-authored once somebody other than `owner` has changed its graph. `lent` then maps
# each file and knowledge base that it may use to the user who put it in.
TABLES = """
CREATE TABLE IF NOT EXISTS langflow_ha_share (id uuid PRIMARY KEY, owner uuid NOT NULL);
CREATE TABLE IF NOT EXISTS langflow_ha_coauthored (flow_id uuid PRIMARY KEY, owner uuid NOT NULL, lent jsonb NOT NULL);
CREATE TABLE IF NOT EXISTS langflow_ha_directory_admin (user_id uuid PRIMARY KEY);
"""
# They write the record of `access`, by which a restore withdraws the same again.
TRIGGERS = """
CREATE OR REPLACE FUNCTION langflow_ha_withdrawn() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF TG_OP = 'DELETE' THEN
    DELETE FROM langflow_ha_share WHERE id = OLD.id;
  END IF;
  INSERT INTO langflow_ha_access VALUES (OLD.id, clock_timestamp(), false)
    ON CONFLICT (id) DO UPDATE SET changed = excluded.changed;
  RETURN NULL;
END $body$;
DO $shares$ BEGIN
  IF to_regclass('authz_share') IS NOT NULL THEN
    CREATE OR REPLACE TRIGGER langflow_ha_withdrawn AFTER UPDATE OR DELETE ON authz_share
      FOR EACH ROW EXECUTE FUNCTION langflow_ha_withdrawn();
    CREATE OR REPLACE TRIGGER langflow_ha_withdrawn AFTER DELETE ON authz_team_member
      FOR EACH ROW EXECUTE FUNCTION langflow_ha_withdrawn();
    CREATE OR REPLACE TRIGGER langflow_ha_key AFTER UPDATE ON authz_team FOR EACH ROW EXECUTE FUNCTION langflow_ha_key();
  END IF;
END $shares$;
"""
SUBJECTS = """
SELECT s.*, coalesce(f.user_id, p.user_id) AS owner, coalesce(f.name, p.name) AS name,
  coalesce(f.folder_id, p.id) AS project
FROM authz_share s LEFT JOIN flow f ON s.resource_type = 'flow' AND f.id = s.resource_id
  LEFT JOIN folder p ON s.resource_type = 'project' AND p.id = s.resource_id
WHERE s.scope IN ('user', 'team') AND coalesce(f.user_id, p.user_id) IS NOT NULL
"""
"""The shares that can have an effect, each with the owner, name and project of what it shares."""


def activating(condition: str) -> str:
    """Return the statement that makes some of the SUBJECTS count."""
    return f"""
INSERT INTO langflow_ha_share AS a SELECT id, owner FROM ({SUBJECTS}) s WHERE {condition}
ON CONFLICT (id) DO UPDATE SET owner = excluded.owner WHERE a.owner <> excluded.owner RETURNING id
"""


# Each list asks this, and LIMIT keeps it to look-ups by key. Nothing is shared with the kit's own account, because
# drills find their flows by name.
GRANTS = f"""
SELECT s.resource_type, s.resource_id, found.project, s.permission_level
FROM authz_share s, LATERAL (SELECT owner FROM langflow_ha_share WHERE id = s.id LIMIT 1) a, LATERAL (
  SELECT folder_id FROM flow WHERE s.resource_type = 'flow' AND id = s.resource_id AND user_id = a.owner UNION ALL
  SELECT id FROM folder WHERE s.resource_type = 'project' AND id = s.resource_id AND user_id = a.owner LIMIT 1
) found (project)
WHERE :user NOT IN (a.owner, '{KIT_ID}') AND s.target_id = ANY (CAST(:user AS uuid) || ARRAY(
  SELECT team_id FROM authz_team_member m WHERE user_id = :user AND (SELECT is_active FROM authz_team WHERE id = m.team_id)))
"""
PLACES = {
    "flow": "SELECT id, user_id, folder_id, access_type = 'PUBLIC' FROM flow WHERE id = ANY (:ids)",
    "project": "SELECT id, user_id, id, false FROM folder WHERE id = ANY (:ids)",
}
# Every run asks this, so the graph is read only if others have written it.
AUTHORS = """
SELECT f.user_id, c.lent, CASE WHEN f.user_id <> :user OR c.lent IS NOT NULL THEN f.data END
FROM flow f LEFT JOIN langflow_ha_coauthored c ON (c.flow_id, c.owner) = (f.id, f.user_id) WHERE f.id = :flow
"""
LENT = "SELECT lent FROM langflow_ha_coauthored WHERE (flow_id, owner) = (:flow, :owner)"
LEND = """
INSERT INTO langflow_ha_coauthored VALUES (:flow, :owner, CAST(:lent AS jsonb))
ON CONFLICT (flow_id) DO UPDATE SET (owner, lent) = (excluded.owner, excluded.lent)
"""
FORGET_OUTPUTS = "DELETE FROM langflow_ha_output WHERE flow_id = :flow"
BASES = "SELECT name FROM knowledge_base WHERE user_id = :user"
