---
# Maintenance drains the node and disables automatic restarts. A reboot clears the agent's state, but not the balancers'.
- name: Read the maintenance state from the health agent
  ansible.builtin.command:
    argv: ["{{ maintenance_command }}", maintenance, show]
  register: __maintenance_shown
  changed_when: false
  check_mode: false

- name: Set the maintenance state in the health agent
  ansible.builtin.command:
    argv: ["{{ maintenance_command }}", maintenance, "{{ __maintenance_state }}"]
  changed_when: true
  when: not __maintenance_shown.stdout is search('is ' ~ __maintenance_state)

# The marker stays until the node has caught up. The agent's state is lost on reboot, and balancers track only LangFlow nodes.
- name: Create the maintenance marker on the node
  ansible.builtin.file:
    path: "{{ maintenance_note }}"
    state: touch
    owner: root
    group: root
    mode: "0644"
    access_time: preserve
    modification_time: preserve
  when: __maintenance_state == 'on'
