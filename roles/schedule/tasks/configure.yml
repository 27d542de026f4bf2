---
- name: Write the service and timer units of the schedule
  ansible.builtin.template:
    src: "schedule.{{ item }}.j2"
    dest: "/etc/systemd/system/{{ schedule_name }}.{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop: [service, timer]
  register: __schedule_units
