---
# Not reported as a change, because the file's timestamp metric differs on every run.
- name: Write the flow drift metric
  ansible.builtin.template:
    src: langflow_ha_flows.prom.j2
    dest: "{{ __flows_figure }}"
    mode: "0644"
  changed_when: false
  vars:
    __flows_different: "{{ 0 if flows_verb == 'push' else __flows_result.different }}"
