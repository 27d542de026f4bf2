---
argument_specs:
  main:
    short_description: Installs, configures and starts one of the kit's Python daemons
    description:
      - Shared by the roles of the daemons. Those roles set these variables, and operators set the variables of those roles.
    options:
      node_daemon_name:
        description: Name of the service, without the suffix. NAME@INSTANCE is one of several daemons that share their templates.
        type: str
        required: true
      node_daemon_user:
        description: Name of the user and the group. Empty means node_daemon_name.
        type: str
        default: ""
      node_daemon_home:
        description: Home directory of the user. The role does not create it.
        type: path
        default: /nonexistent
      node_daemon_program:
        description: Program of langflow-ha-node that validates the configuration with --check-config.
        type: str
        required: true
      node_daemon_config:
        description: Path of the configuration file, which every user can read.
        type: path
        required: true
      node_daemon_secrets:
        description: Path of the secrets file, which only root and the daemon can read. Empty means none.
        type: str
        default: ""
      node_daemon_no_log:
        description: Whether the task that writes the secrets keeps its result out of Ansible's output.
        type: bool
        default: true
      node_daemon_notify:
        description: Handler that restarts the daemon.
        type: str
        required: true
