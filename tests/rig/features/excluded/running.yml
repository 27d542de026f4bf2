---
Off by default, with LangFlow's assistant:
  - POST /api/v1/run/session/{flow_id_or_name}
Off by default, by LangFlow's setting a2a_enabled:
  - GET /api/v1/a2a/agents
  - GET /api/v1/a2a/{flow_id}/.well-known/agent-card.json
  - POST /api/v1/a2a/{flow_id}/jsonrpc
Off by default, by langflow_mcp_sse_enabled:
  - GET /api/v1/mcp/sse
  - HEAD /api/v1/mcp/sse
  - POST /api/v1/mcp
  - GET /api/mcp/sse
  - HEAD /api/mcp/sse
  - POST /api/mcp
  - GET /api/v1/mcp/project/{project_id}/sse
  - HEAD /api/v1/mcp/project/{project_id}/sse
  - POST /api/v1/mcp/project/{project_id}
Refused by default, because no folder of a node may be ingested. The other connectors need Google or Microsoft:
  - POST /api/v1/knowledge_bases/{kb_name}/ingest/folder
  - POST /api/v1/knowledge_bases/{kb_name}/ingest/connector
Refused for a client on another host, because it configures a program on LangFlow's:
  - POST /api/v1/mcp/project/{project_id}/install
Refused by an MCP server that keeps no sessions:
  - DELETE /api/v1/mcp/streamable
  - DELETE /api/mcp/streamable
  - DELETE /api/v1/mcp/project/{project_id}/streamable
  - DELETE /api/v1/agentic/mcp
Removed from LangFlow, which only names the successor:
  - POST /api/v1/predict/{_flow_id}
  - POST /api/v1/process/{_flow_id}
  - GET /api/v1/task/{_task_id}
Needs a failed upgrade of a Chroma store on a node's disk, and a site's stores are in PostgreSQL:
  - POST /api/v1/knowledge-base-storage/migrations/{migration_id}/retry
Needs OpenAI's realtime service or ElevenLabs, whose addresses are fixed:
  - WEBSOCKET /api/v1/voice/ws/flow_as_tool/{flow_id}
  - WEBSOCKET /api/v1/voice/ws/flow_as_tool/{flow_id}/{session_id}
  - WEBSOCKET /api/v1/voice/ws/flow_tts/{flow_id}
  - WEBSOCKET /api/v1/voice/ws/flow_tts/{flow_id}/{session_id}
  - GET /api/v1/voice/elevenlabs/voice_ids
Needs a Slack app:
  - POST /api/v1/triggers/ingress/slack/apps/{registration_id}
