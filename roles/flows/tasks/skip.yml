---
# The metric gets a new time and no result: the timer works, and an earlier result is out of date.
- name: Write the flow drift metric without a result
  ansible.builtin.template:
    src: langflow_ha_flows.prom.j2
    dest: "{{ __flows_figure }}"
    mode: "0644"
  changed_when: false
  when: flows_watched

- name: Report that the flows were not compared
  ansible.builtin.debug:
    msg: The flows were not compared with Git, because this is a standby site. The writing site compares them.
