---
# Replaces what ../../shared/vars/operator.yml takes from molecule, so that the steps also run by hand. LAB is a lab's name or directory.
project: "{{ (playbook_dir ~ '/../../..') | realpath }}"
lab: "{{ lookup('ansible.builtin.env', 'LAB') or 'molecule-kitupgrade' }}"
lab_directory: "{{ [project, '.lab', lab] | path_join }}"
inventory: "{{ lab_directory }}/inventory"
noticed: "{{ lab_directory }}-noticed.md"
playbook: ["{{ project }}/scripts/behind", ansible-playbook, "--inventory={{ inventory }}"]
pytest: ["{{ ansible_playbook_python }}", -m, pytest]
kit_environment: >-
  {{ plain | combine({'ANSIBLE_CONFIG': project ~ '/ansible.cfg', 'ANSIBLE_VAULT_PASSWORD_FILE': lab_directory ~ '/vault-password'}) }}
