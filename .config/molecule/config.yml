---
# Shared by every scenario. `langflow-ha lab` supplies the machines and the inventory. The scenarios use the same ansible.cfg,
# playbooks and roles as an operator.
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
    ANSIBLE_LOOKUP_PLUGINS: ${MOLECULE_PROJECT_DIRECTORY}/plugins/lookup
    ANSIBLE_VAULT_PASSWORD_FILE: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/vault-password
  playbooks:
    create: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/create.yml
    destroy: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/destroy.yml
    # Each scenario's sequence names its own side effects. Molecule only requires that a default exists.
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
