---
# The URL may contain a password. apt reads the file as root and passes it to its download helpers; other users get a permission warning.
- name: Write apt's proxy configuration
  ansible.builtin.template:
    src: apt-proxy.conf.j2
    dest: "{{ __base_proxy_file }}"
    owner: root
    group: root
    mode: "0600"
  diff: false
  when: base_http_proxy | length > 0

- name: Remove apt's proxy configuration if no proxy is set
  ansible.builtin.file:
    path: "{{ __base_proxy_file }}"
    state: absent
  when: base_http_proxy | length == 0
