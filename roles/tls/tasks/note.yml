---
# The marker is written on the node before the new certificate. If this run is interrupted, the next one reloads and verifies the daemons.
- name: Write the marker for a pending certificate reload
  ansible.builtin.copy:
    content: ""
    dest: "{{ __tls_renewed_file }}"
    owner: root
    group: root
    mode: "0644"
