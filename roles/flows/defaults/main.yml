---
# Required, with no default: flows_site, flows_url, flows_password.

flows_repository: ""
# plan: preview a push. check: validate the tree only. push: deploy the commit to LangFlow. pull: write LangFlow's flows to the work tree.
# drift: fail if LangFlow differs from the last push.
flows_verb: plan
flows_directory: flows
# Any revision that git rev-parse accepts. `deployed/<site>@{1}` is the commit before the last push.
flows_commit: HEAD
# Site that a commit must be pushed to first; empty: no such requirement.
flows_promoted_from: ""
# Remove flows that are missing from the tree, in the projects that the tree contains.
flows_prune: false
# Projects to pull; empty: all.
flows_pull_projects: []
flows_canary_project: flows canary
flows_user: admin
flows_signs_token: false
flows_admin: /usr/local/lib/langflow-ha/langflow-admin
flows_ca_file: ""
flows_lfx: /opt/langflow/current/venv/bin/lfx
flows_code: /usr/local/bin/langflow-ha-node
flows_run_as: langflow
# Export the number of differing flows through the node exporter.
flows_watched: false
flows_textfile_directory: /var/lib/prometheus/node-exporter
flows_no_log: true
