---
# What a scenario needs that works on its cluster as an operator does; none of it is a variable of the kit.
project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
scenario_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
lab: "molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
inventory: "{{ project }}/.lab/{{ lab }}/inventory"
# Beside the lab, so that it outlives it.
noticed: "{{ project }}/.lab/{{ lab }}-noticed.md"
# Ansible works on the cores that serve, and behind them: or requests time out because of it. What asks for the site's name is told it.
playbook:
  - "{{ project }}/scripts/behind"
  - ansible-playbook
  - "--inventory={{ inventory }}"
  - "--extra-vars=upgrade_yes={{ lab }} update_packages_yes={{ lab }} removal_yes={{ lab }} replacement_yes={{ lab }}"
# A fifth of the drills' usual clients: all nodes share two cores.
load: "0.2"
flows: "{{ project }}/.lab/{{ lab }}/flows"
commit_flow: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/commit_flow.py", "{{ flows }}"]
regroup: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/regroup.py", "{{ inventory }}/hosts.yml"]
run_script: [ansible, "--inventory={{ inventory }}", --module-name=ansible.builtin.script]
# What is read from the output of other commands must be plain.
plain: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1"}
