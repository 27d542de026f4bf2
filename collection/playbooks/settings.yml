---
- name: Import the kit's settings.yml
  ansible.builtin.import_playbook: "{{ lookup('langflow_ha.kit.playbook', 'settings') }}"
