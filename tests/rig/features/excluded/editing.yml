---
Off by default, by LangFlow's feature flag data_subject_requests:
  - GET /api/v1/users/me/deletion-request
  - POST /api/v1/users/me/deletion-request
  - DELETE /api/v1/users/me/deletion-request
  - GET /api/v1/users/me/data-export
  - POST /api/v1/data-subjects/requests
  - GET /api/v1/data-subjects/requests
  - GET /api/v1/data-subjects/requests/{request_id}
  - GET /api/v1/data-subjects/requests/{request_id}/dry-run
  - POST /api/v1/data-subjects/requests/{request_id}/approve
  - POST /api/v1/data-subjects/requests/{request_id}/refuse
  - POST /api/v1/data-subjects/requests/{request_id}/retry
  - GET /api/v1/data-subjects/requests/{request_id}/export
  - GET /api/v1/data-subjects/end-users
  - POST /api/v1/data-subjects/find
  - POST /api/v1/data-subjects/erase
Off by default, with LangFlow's assistant:
  - POST /api/v1/agentic/execute/{flow_name}
  - POST /api/v1/agentic/assist
  - POST /api/v1/agentic/assist/stream
  - POST /api/v1/agentic/assist/run
  - GET /api/v1/agentic/files
  - POST /api/v1/agentic/sessions/reset
Off by default, because the nodes' logs go to the journal:
  - GET /logs-stream
  - GET /logs
Off by default, because it is for a developer's machine:
  - GET /api/v1/auto_login
  - POST /api/v1/extensions/{extension_id}/bundles/{bundle_name}/reload
Needs an account at LangFlow's component store:
  - POST /api/v1/store/components
  - PATCH /api/v1/store/components/{component_id}
  - GET /api/v1/store/components
  - GET /api/v1/store/components/{component_id}
  - GET /api/v1/store/users/likes
  - POST /api/v1/store/users/likes/{component_id}
Needs an OAuth client at Google, Microsoft or Slack:
  - POST /api/v1/connections/{connection_id}/oauth/start
  - GET /api/v1/connections/oauth/{provider}/browser
  - GET /api/v1/connections/oauth/{provider}/callback
Swagger UI uses it only for an OAuth server, and LangFlow's login is a password:
  - GET /docs/oauth2-redirect
  - HEAD /docs/oauth2-redirect
Answers 404 for all that no other route has:
  - GET /api/{_path:path}
  - HEAD /api/{_path:path}
Only for LangFlow Desktop, so the patch no_registration refuses it:
  - POST /api/v2/registration
