---
- name: Write the site guard's drop-ins for Patroni and LangFlow
  ansible.builtin.template:
    src: "{{ item }}.conf.j2"
    dest: /etc/systemd/system/{{ item }}.service.d/langflow-ha-site.conf
    owner: root
    group: root
    mode: "0644"
  loop: "{{ __site_guard_drop_ins }}"
  notify: Reload systemd for the site guard's drop-ins
