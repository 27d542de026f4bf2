---
argument_specs:
  main:
    short_description: Flows as code
    description:
      - Deploys flows from a commit of a Git repository on the controller, or pulls them into its work tree.
      - Runs on one LangFlow node and applies to the whole cluster.
    options:
      flows_verb:
        description: >-
          plan: preview a push. check: validate the tree only. push: deploy the commit to LangFlow. pull: write LangFlow's flows to the work tree.
          drift: fail if LangFlow differs from the last push.
        type: str
        default: plan
        choices: [plan, check, push, pull, drift]
      flows_site:
        description: Name of this environment. The repository's branch `deployed/<name>` records what was pushed to it.
        type: str
        required: true
      flows_repository:
        description: Git work tree on the controller. Must be set.
        type: str
        default: ""
      flows_directory:
        description: 'Directory in the repository with `<project>/<file>.json` and `smoke.toml`.'
        type: str
        default: flows
      flows_commit:
        description: >-
          The commit to push, in `git rev-parse` syntax. `deployed/<site>@{1}` is the commit before the last push. The verb drift uses `deployed/<site>`.
        type: str
        default: HEAD
      flows_promoted_from:
        description: Environment that the commit, or a later one, must be pushed to first. Empty means no such requirement.
        type: str
        default: ""
      flows_prune:
        description: Whether a push removes flows that are missing from the tree, in the projects that the tree contains.
        type: bool
        default: false
      flows_pull_projects:
        description: 'Projects to pull; empty: all.'
        type: list
        elements: str
        default: []
      flows_canary_project:
        description: LangFlow project in which changed flows are tested first. It is then deleted with all its content.
        type: str
        default: flows canary
      flows_url:
        description: URL of a LangFlow that the node can reach.
        type: str
        required: true
      flows_ca_file:
        description: CA file on the node for that URL. Empty means the system trust store.
        type: str
        default: ""
      flows_user:
        description: LangFlow user who owns the flows. LangFlow 1.13 shows each user only their own.
        type: str
        default: admin
      flows_password:
        description: Password of that user.
        type: str
        required: true
        no_log: true
      flows_signs_token:
        description: Whether a token, signed on the node with LangFlow's key, stands in if LangFlow refuses that password.
        type: bool
        default: false
      flows_admin:
        description: The command `langflow-admin` on the node.
        type: path
        default: /usr/local/lib/langflow-ha/langflow-admin
      flows_lfx:
        description: The command `lfx` on the node, of the version that LangFlow runs.
        type: path
        default: /opt/langflow/current/venv/bin/lfx
      flows_code:
        description: The kit's programs on the node.
        type: path
        default: /usr/local/bin/langflow-ha-node
      flows_run_as:
        description: User on the node that validates the flows.
        type: str
        default: langflow
      flows_watched:
        description: Whether drift and push export the number of differing flows through the node exporter.
        type: bool
        default: false
      flows_textfile_directory:
        description: Directory of the node exporter's textfile collector.
        type: path
        default: /var/lib/prometheus/node-exporter
      flows_no_log:
        description: Whether tasks that carry the password hide their output. Switch off only to debug.
        type: bool
        default: true
  skip:
    short_description: Record a drift check that a standby site leaves to the writing site
    options: {}
  watch:
    short_description: Create or remove the flow drift metric
