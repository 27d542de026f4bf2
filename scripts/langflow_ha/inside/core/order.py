"""The functions that several patches wrap. Each lists them from the outermost, which a call reaches first."""

ORDER = {
    # A worker has its role before it consumes the queue, and the heap is frozen when all else has been loaded.
    "uvicorn.server:Server.main_loop": (
        "supervised_workers",
        "shared_files",
        "deleted_files",
        "graceful_stop",
        "frozen_heap",
    ),
    # A health check is answered without the relay.
    "langflow.server:LangflowApplication.load": ("shared_health_checks", "contained_runs"),
    # A job's activity is taken from the run that job_claims sets.
    "langflow.services.jobs.service:JobService.execute_with_status": (
        "job_claims",
        "contained_runs",
    ),
    # A claimed run's status is written by the queue, which repeats its own statements.
    "langflow.services.jobs.service:JobService.update_job_status": (
        "job_claims",
        "database_outages",
    ),
    # The wait for the database is not charged to a component.
    "lfx.graph.graph.base:Graph.build_vertex": (
        "repeatable_runs",
        "contained_runs",
        "frozen_outputs",
    ),
    "langflow.services.knowledge_base_storage.runtime:create_async_engine": (
        "planned_switchover",
        "side_pools",
    ),
    "langflow.services.database.service:create_async_engine": (
        "timed_statements",
        "thread_connections",
        "planned_switchover",
        "database_outages",
    ),
    "lfx.base.models.unified_models.instantiation:_apply_registered_provider_connection": (
        "required_addresses",
        "model_addresses",
    ),
    # site_keys may add the address that the other two check.
    "lfx.base.models.unified_models.instantiation:_protect_model_connection": (
        "site_keys",
        "required_addresses",
        "environment_keys",
    ),
    "lfx.base.models.unified_models.credentials:validate_model_provider_key": (
        "site_keys",
        "environment_keys",
    ),
    # Only a request that may run is sent to another worker.
    "langflow.services.authorization.public_access:authorize_public_flow_access": (
        "contained_runs",
        "disabled_owners",
    ),
    "langflow.api.utils.kb_helpers:KBIngestionHelper.perform_ingestion": (
        "named_users",
        "document_reader",
        "whole_uploads",
    ),
    # Other rows with the same storage key get their own copies first.
    "langflow.api.v2.files:delete_file": ("distinct_uploads", "deleted_files"),
    "langflow.api.v2.files:delete_files_batch": ("distinct_uploads", "deleted_files"),
    # The check of a share is no part of the list.
    "langflow.api.v1.projects:read_project": ("shared_flows", "light_lists"),
    # The kept tree is that of the guarded source.
    "lfx.custom.validate:create_class": ("plain_templates", "compiled_components"),
    # The user is named before a shared flow's components get a virtual one.
    "lfx.interface.initialize.loading:get_instance_results": ("named_users", "shared_flows"),
    # site_keys sends a copy of the headers.
    "httpx._client:Client._send_single_request": ("named_users", "site_keys"),
    "httpx._client:AsyncClient._send_single_request": ("named_users", "site_keys"),
    # A lent file's folder counts as the caller's own.
    "lfx.utils.file_path_security:enforce_local_file_access": ("shared_flows", "shared_files"),
    "lfx.custom.custom_component.component:Component.__init_subclass__": (
        "document_reader",
        "shared_files",
    ),
}
