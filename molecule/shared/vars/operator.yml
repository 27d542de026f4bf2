---
# Helper variables for scenarios that operate their cluster as an operator does. The kit itself reads none of them.
project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
scenario_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
lab: "molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
inventory: "{{ project }}/.lab/{{ lab }}/inventory"
version_file: "{{ inventory }}/group_vars/all/version.yml"
# The client impact table is outside the lab's directory, so that it survives the lab's removal.
noticed: "{{ project }}/.lab/{{ lab }}-noticed.md"
# Ansible shares the CPUs with the nodes, so it runs at low priority. Otherwise it would make requests time out.
# The extra variables answer the confirmation prompts, which ask for the site's name.
playbook:
  - "{{ project }}/scripts/behind"
  - ansible-playbook
  - "--inventory={{ inventory }}"
  - "--extra-vars=upgrade_yes={{ lab }} update_packages_yes={{ lab }} removal_yes={{ lab }} replacement_yes={{ lab }}"
# A third of the capacity, which is measured before each operation.
load: auto
flows: "{{ project }}/.lab/{{ lab }}/flows"
commit_flow: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/commit_flow.py", "{{ flows }}"]
regroup: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/regroup.py", "{{ inventory }}/hosts.yml"]
run_script: [ansible, "--inventory={{ inventory }}", --module-name=ansible.builtin.script]
# Command output that a task parses must have no colour codes.
plain: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
