"""Install the policy for sharing, and fit LangFlow's routes and runs to it. Neither is safe without the other."""

from functools import partial

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.sharing import edits, guests, reach, views


def register(call: Call) -> None:
    """A site's own service in lfx.toml is found later, and replaces this one."""
    from lfx.services.manager import get_service_manager
    from lfx.services.schema import ServiceType

    from langflow_ha.inside.sharing.policy import Policy

    call()
    get_service_manager().register_service_class(ServiceType.AUTHORIZATION_SERVICE, Policy)


_patch = partial(Patch, kind="security", since="1.13")
_reach = partial(_patch, reason="A request would find all users' rows, or nobody's but its own.")
_view = partial(_patch, reason="A colleague would see the owner's secrets, chats and runs.")
_guest = partial(
    _patch, reason="A shared flow would get its runner's credentials, and not its own files."
)
_SERVICE = "lfx.services.authorization.base:BaseAuthorizationService"
_MEMBERS = "langflow.services.authorization.team_member_grants"
_GRANT = "(session, team_id, user_id, source_kind, provider_id, external_group_id)"
PATCHES = [
    _patch(
        target="langflow.services.utils",
        wraps={"register_all_service_factories": register},
        needs=(
            "lfx.services.manager:ServiceManager.register_service_class",
            "lfx.services.manager:get_service_manager",
            "lfx.services.schema:ServiceType",
            "lfx.services.authorization.base:ResourceVisibilityScope",
            "lfx.services.authorization.base:DirectoryMembershipIngestResult",
            "lfx.services.settings.auth:AuthSettings.AUTHZ_ENABLED",
            f"{_SERVICE}.supports_cross_user_fetch",
            f"{_SERVICE}.enforce(user_id, obj, act, context)",
            f"{_SERVICE}.batch_enforce(user_id, requests)",
            f"{_SERVICE}.get_resource_visibility(user_id, resource_type)",
            f"{_SERVICE}.sync_share(share_id)",
            f"{_SERVICE}.enforce_public",
            f"{_SERVICE}.external_groups_claim",
            f"{_SERVICE}.ingest_directory_membership_snapshot(session, snapshot)",
            f"{_MEMBERS}:ensure_team_member_grant{_GRANT}",
            f"{_MEMBERS}:remove_team_member_grant{_GRANT}",
        ),
        reason="LangFlow stores shares and teams, but grants nothing by them.",
    ),
    _reach(
        target="langflow.services.authorization.fetch",
        wraps={"authorized_or_owner_scoped": reach.fetch},
    ),
    _reach(
        target="langflow.helpers.flow",
        wraps={"get_flow_by_id_or_endpoint_name": reach.fetch_to_run},
    ),
    _reach(
        target="langflow.api.v1.flows",
        wraps={
            "delete_multiple_flows": reach.fetch_several,
            "download_multiple_file": reach.fetch_several,
            # It stores flows without `_new_flow`.
            "create_flows": reach.own_only,
        },
        needs=("_flow_read_for_caller",),
    ),
    _patch(
        target="langflow.api.v1.triggers",
        wraps={"_authorized_flow": reach.own_only},
        reason="A colleague could start runs as the owner, and read their events.",
    ),
    _view(
        target="langflow.api.v1.projects",
        wraps={"read_project": views.project, "read_projects": views.projects},
    ),
    _view(target="langflow.api.v1.flow_conflict_routes", wraps={"fork_flow": views.fork}),
    _patch(
        target="langflow.api.v2.workflow_validation",
        wraps={"_validate_flow_data_for_execution": views.playground},
        needs=tuple(
            f"lfx.workflow.converters:ParsedWorkflowRun.{name}"
            for name in ("mode", "emit_v1_side_channel", "expose_graph_state")
        ),
        reason="A colleague's playground would show no answer.",
    ),
    _view(
        target="langflow.api.v1.monitor",
        wraps={
            "get_messages": views.messages,
            "get_message_sessions": views.chats,
            "get_vertex_builds": reach.own_only,
            "delete_vertex_builds": reach.own_only,
            "get_transactions": reach.own_only,
        },
        needs=("MessageTable", "select", "_paged_session_ids_stmt(limit, offset)"),
    ),
    _view(
        target="langflow.api.v1.endpoints",
        wraps={
            "webhook_events_stream": views.live_feed,
            "custom_component": guests.refresh,
            "custom_component_update": guests.refresh,
            "_bind_request_flow_id": guests.refresh_as_guest,
        },
    ),
    _patch(
        target="langflow.api.v1.flows_helpers",
        wraps={
            "_patch_flow": edits.patch,
            "_update_existing_flow": edits.put,
            "_new_flow": edits.create,
        },
        needs=(
            "langflow.services.triggers.reconciliation:find_trigger_nodes",
            "lfx.utils.flow_validation:prepare_flow_build_for_user(is_superuser)",
            "lfx.utils.flow_validation:CustomComponentValidationError",
        ),
        reason="The owner's next run would give an editor's graph the owner's credentials and rights.",
    ),
    _guest(
        target="lfx.interface.initialize.loading",
        wraps={"get_instance_results": guests.build, "build_component": guests.lend_base},
        needs=(
            "lfx.services.authorization:PUBLIC_ANONYMOUS_ACTOR_ID",
            "lfx.schema.properties:Source",
            "lfx.custom.custom_component.custom_component:CustomComponent._vertex",
            "lfx.graph.graph.base:Graph.execution_principal",
            "lfx.custom.custom_component.base_component:BaseComponent._user_id",
            "lfx.components.files_and_knowledge.knowledge:KnowledgeComponent._get_kb_metadata",
        ),
    ),
    _guest(
        target="lfx.custom.custom_component.component",
        wraps={"Component.arequire_model_provider_policy": guests.check_provider},
        needs=(
            '"_Component__config"',
            "Component.send_error(exception, session_id, trace_name, source)",
        ),
    ),
    _guest(
        target="lfx.graph.vertex.param_handler",
        wraps={"ParameterHandler._enforce_file_paths": guests.check_field},
    ),
    _guest(
        target="lfx.utils.file_path_security",
        wraps={
            "enforce_storage_key_scope": guests.open_key,
            "enforce_local_file_access": guests.open_path,
        },
        needs=("LocalFileAccessError",),
    ),
    _guest(
        target="langflow.api.utils.knowledge_base_service",
        wraps={"get_by_user_and_name": guests.find_base},
    ),
    _guest(
        target="lfx.base.knowledge_bases.knowledge_base_utils",
        wraps={"get_knowledge_bases": guests.list_bases},
    ),
]
