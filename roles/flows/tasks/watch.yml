---
# Created with the timer, so that the alert also fires if the first comparison never runs.
- name: Create the initial flow drift metric
  ansible.builtin.template:
    src: langflow_ha_flows.prom.j2
    dest: "{{ __flows_figure }}"
    mode: "0644"
    force: false
  run_once: true
  when: flows_watched

- name: Remove the flow drift metric
  ansible.builtin.file:
    path: "{{ __flows_figure }}"
    state: absent
  when: not flows_watched
