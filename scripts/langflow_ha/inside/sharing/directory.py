"""Make a login's groups its teams, and one of them the administrators."""

from typing import Any
from uuid import UUID

from langflow.services.authorization import team_member_grants as memberships
from langflow.services.database.models.user.model import User

from langflow_ha.inside.storage.services import query

_JOINED = """
SELECT g.external_group_id, m.team_id FROM authz_team_member m JOIN authz_team_member_grant g ON g.membership_id = m.id
WHERE m.user_id = :user AND g.source_kind = 'directory' AND g.provider_id = :provider
"""
# The update makes it return a team that exists too.
_TEAM = """
INSERT INTO authz_team (id, team_name, adom_name, is_active, created_at, updated_at)
VALUES (gen_random_uuid(), :name, :name, true, now(), now())
ON CONFLICT (adom_name) DO UPDATE SET adom_name = excluded.adom_name RETURNING id
"""
_APPOINT = "INSERT INTO langflow_ha_directory_admin VALUES (:user) ON CONFLICT DO NOTHING"
_DISMISS = "DELETE FROM langflow_ha_directory_admin WHERE user_id = :user RETURNING user_id"


async def follow(session: Any, user: UUID, provider: str, groups: set[str]) -> tuple[int, int]:
    """Return how many teams the user has joined and left. Those that an operator has given stay."""
    joined = dict((await query(session, _JOINED, user=user, provider=provider)).all())
    source = {"user_id": user, "source_kind": "directory", "provider_id": provider}
    # Sorted, so that two logins cannot deadlock.
    for group in (new := sorted(groups - joined.keys())):
        team = (await query(session, _TEAM, name=group)).scalar()
        await memberships.ensure_team_member_grant(
            session, team_id=team, external_group_id=group, **source
        )
    for group in (left := joined.keys() - groups):
        await memberships.remove_team_member_grant(
            session, team_id=joined[group], external_group_id=group, **source
        )
    return len(new), len(left)


async def appoint(session: Any, user_id: UUID, *, wanted: bool) -> bool:
    """Tell whether the role has changed. The directory takes away only what it has given."""
    user = await session.get(User, user_id)
    if wanted and not user.is_superuser:
        await query(session, _APPOINT, user=user_id)
    elif wanted or not (await query(session, _DISMISS, user=user_id)).first():
        return False
    user.is_superuser = wanted
    return True
