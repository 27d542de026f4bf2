---
- name: Create the directory for the site's CA certificates
  ansible.builtin.file:
    path: "{{ __base_authorities }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the extra CA certificates
  ansible.builtin.copy:
    content: "{{ lookup('pem', item.0) }}"
    dest: "{{ item.1 }}"
    owner: root
    group: root
    mode: "0644"
  loop: "{{ base_extra_ca_certificates | zip(__base_authority_files) }}"
  loop_control:
    label: "{{ item.0 }}"

- name: Find the installed site CA certificates
  ansible.builtin.find:
    paths: "{{ __base_authorities }}"
    patterns: site-*.crt
  register: __base_authorities_there

- name: Remove CA certificates that are no longer in the inventory
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __base_authorities_there.files | map(attribute='path') | difference(__base_authority_files) }}"

# The directory's mtime changes when a file is added or removed. Without the ca-certificates package this finds nothing; the package reads the files
# when it is installed.
- name: Check for a pending update of the system trust store
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["{{ __base_authorities }}"]
    unread_since: "{{ __base_trusted }}"
    unread_notify: Trust the certificate authorities
