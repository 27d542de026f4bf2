"""The routes whose request executes a flow, and so has to go through the supervisor's relay."""

# For each: how an error event begins in its stream.
RELAYED = {
    "/api/v1/run/{flow_id_or_name}": '{"event": "error"',
    "/api/v1/run/session/{flow_id_or_name}": '{"event": "error"',
    "/api/v1/run/advanced/{flow_id_or_name}": '{"event": "error"',
    "/api/v1/build/{flow_id}/vertices": '{"event": "error"',
    "/api/v1/build/{flow_id}/vertices/{vertex_id}": '{"event": "error"',
    "/api/v1/responses": 'data: {"event": "error"',
    "/api/v1/mcp/streamable": 'data: {"jsonrpc": "2.0", "id": 7, "error"',
    "/api/v1/mcp/project/{project_id}/streamable": 'data: {"jsonrpc": "2.0", "id": 7, "error"',
    "/api/v1/a2a/{flow_id}/jsonrpc": 'data: {"jsonrpc": "2.0", "id": 7, "error"',
    "/api/v2/workflows": 'data: {"event": "error"',
    "/api/v2/workflows/public": 'data: {"event": "error"',
}
# These answer first, and their task is relayed.
BUILDS = ("/api/v1/build/{flow_id}/flow", "/api/v1/build_public_tmp/{flow_id}/flow")
# The relay takes these for runs by their paths.
NOT_RELAYED = {
    "/api/v1/build/{job_id}/cancel": "starts no run",
    "/api/v1/build_public_tmp/{job_id}/cancel": "starts no run",
    "/api/v1/mcp/project/{project_id}/install": "starts no run",
    "/api/v1/mcp": "the old SSE transport runs the flow in its stream's request",
    "/api/v1/mcp/project/{project_id}": "the same",
}
# The functions of LangFlow's API that ask whether a flow may be executed.
AUTHORIZERS = {
    "for the routes above": """
        simplified_run_flow simplified_run_flow_session experimental_run_flow create_response handle_call_tool
        retrieve_vertices_order build_vertex _build_flow_impl build_public_tmp verify_public_flow_and_get_user
        _enforce_a2a_auth _prepare_a2a_execution_flow _prepare_a2a_resume_checkpoint
        authorize_flow_action execute_public_workflow""",
    "the run goes through the queue": """
        webhook_run_flow replay_trigger_event test_trigger ensure_resume_execute_permission""",
    "docs/containment.md lists them as not contained": "_get_authorized_voice_flow build_vertex_stream",
}
