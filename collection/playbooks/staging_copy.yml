---
- name: Import the kit's staging_copy.yml
  ansible.builtin.import_playbook: "{{ lookup('langflow_ha.kit.playbook', 'staging_copy') }}"
