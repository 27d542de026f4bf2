---
- name: Restart the units that use LangFlow's Python environment
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: restarted
  loop: "{{ upgrade_dependent_units }}"
