"""The authorization service. LangFlow asks it about everything but an owner's own rows, and denies if it raises."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from langflow.services.deps import get_settings_service, session_scope
from lfx.services.authorization.base import (
    BaseAuthorizationService,
    DirectoryMembershipIngestResult,
    ResourceVisibilityScope,
)

from langflow_ha.inside.config.settings import settings
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.sharing import directory, reach
from langflow_ha.inside.sharing.levels import Place
from langflow_ha.inside.state import shares
from langflow_ha.inside.storage.services import query

Context = Mapping[str, Any] | None


def _is_shareable(subject: str, action: str) -> bool:
    kind, _, id_ = subject.partition(":")
    return kind in shares.PLACES and id_ != "*" and action != "audit_read"


class Policy(BaseAuthorizationService):  # type: ignore[misc]
    """Flows and projects follow their shares. Everything else stays its owner's."""

    SUPPORTS_PUBLIC_PRINCIPALS = True
    SUPPORTS_INCOMPLETE_DIRECTORY_MEMBERSHIP_SNAPSHOTS = True

    def __init__(self) -> None:
        super().__init__()
        # Not in the environment: without this service, it would close all public flows.
        get_settings_service().auth_settings.AUTHZ_ENABLED = True
        self.set_ready()

    async def is_enabled(self) -> bool:
        return True

    async def supports_cross_user_fetch(self) -> bool:
        return reach.widened()

    async def enforce(
        self, *, user_id: UUID, obj: str, act: str, context: Context = None, **_: object
    ) -> bool:
        context = context or {}
        if obj.startswith("share:"):
            # LangFlow's routes show a share only to those whom it concerns.
            return act == "read" or bool(context.get("is_superuser"))
        if (obj, act) == ("flow:*", "create") and context.get("folder_user_id"):
            obj = f"project:{context['folder_id']}"
        elif not _is_shareable(obj, act) and user_id in context.values():
            # The context names the owner.
            return True
        return (await self.batch_enforce(user_id=user_id, requests=[(obj, act)]))[0]

    async def batch_enforce(
        self, *, user_id: UUID, requests: Sequence[tuple[str, str]], **_: object
    ) -> list[bool]:
        subjects = {subject for subject, action in requests if _is_shareable(subject, action)}
        found: dict[str, Place] = {}
        if subjects:
            async with session_scope() as session:
                grants = await reach.grants(session, user_id)
                for kind in {subject.partition(":")[0] for subject in subjects}:
                    ids = [UUID(s.partition(":")[2]) for s in subjects if s.startswith(kind)]
                    found |= {f"{kind}:{p.id}": p for p in await reach.places(session, kind, ids)}
        # In a request that is not widened, LangFlow's own queries keep users apart.
        return [
            subject in found and grants.allows(found[subject], action)
            if _is_shareable(subject, action)
            else not reach.widened()
            for subject, action in requests
        ]

    async def get_resource_visibility(
        self, *, user_id: UUID, resource_type: str, **_: object
    ) -> ResourceVisibilityScope | None:
        """None keeps LangFlow's query for the user's own rows."""
        if resource_type not in shares.PLACES:
            return ResourceVisibilityScope() if reach.widened() else None
        async with session_scope() as session:
            grants = await reach.grants(session, user_id)
        if resource_type == "project":
            scope = ResourceVisibilityScope(resource_ids=tuple(grants.listed))
        else:
            scope = ResourceVisibilityScope(
                resource_ids=tuple(grants.flows), project_ids=tuple(grants.projects)
            )
        return scope if scope.has_cross_user_access else None

    async def sync_share(self, share_id: UUID) -> None:
        """LangFlow calls this after it has stored or changed a share."""
        if settings().sharing:
            async with session_scope() as session:
                await query(session, shares.activating("id = :id"), id=share_id)

    async def resolve_public_tenant(self, _request: object) -> str:
        return "site"

    async def enforce_public(self, _request: object, **_: object) -> bool:
        """LangFlow has checked that the flow is public."""
        return True

    async def external_groups_claim(self, **_: object) -> str | None:
        return settings().groups_claim or None

    async def ingest_directory_membership_snapshot(
        self, *, session: Any, snapshot: Any
    ) -> DirectoryMembershipIngestResult:
        """A claim that cannot be read counts as no groups. Providers leave it out when the last group is gone."""
        if not snapshot.complete and snapshot.claim_state != "absent":
            why = snapshot.claim_state.value
            log(f"the user {snapshot.user_id} gets no teams: the groups claim is {why}", "sharing")
        groups = set(snapshot.memberships)
        added, removed = await directory.follow(
            session, snapshot.user_id, snapshot.provider_id, groups
        )
        changed = await directory.appoint(
            session, snapshot.user_id, wanted=settings().admin_group in groups
        )
        return DirectoryMembershipIngestResult(bool(added or removed or changed), added, removed)
