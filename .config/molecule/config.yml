---
# Shared by every scenario: machines come from `langflow-ha lab`, the inventory is the lab's, and nothing
# of what an operator would use (ansible.cfg, playbooks, roles) is replaced by something of molecule's.
dependency:
  name: galaxy
  enabled: false
driver:
  name: default
  options:
    managed: true
platforms: []
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/.lab/molecule-${MOLECULE_SCENARIO_NAME}/inventory
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
    ANSIBLE_ROLES_PATH: ${MOLECULE_PROJECT_DIRECTORY}/roles
    ANSIBLE_ACTION_PLUGINS: ${MOLECULE_PROJECT_DIRECTORY}/plugins/action
    ANSIBLE_FILTER_PLUGINS: ${MOLECULE_PROJECT_DIRECTORY}/plugins/filter
    ANSIBLE_VAULT_PASSWORD_FILE: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/vault-password
  playbooks:
    create: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/create.yml
    destroy: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/destroy.yml
    # Which one is run stands in the scenario's sequence; molecule only wants to see that there is one.
    side_effect: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/check_running.yml
    converge: ${MOLECULE_PROJECT_DIRECTORY}/playbooks/site.yml
# The controller has what it needs; molecule must not install collections or roles.
prerun: false
verifier:
  directory: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/tests
  options:
    ansible-inventory: ${MOLECULE_PROJECT_DIRECTORY}/.lab/molecule-${MOLECULE_SCENARIO_NAME}/inventory
    durations: "5"
  name: testinfra
