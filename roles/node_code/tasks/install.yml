---
- name: Create the directory for the archive of langflow-ha-node
  ansible.builtin.file:
    path: "{{ __node_code_staged | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Copy the archive of langflow-ha-node
  service_file:
    src: "{{ 'langflow-ha-node' | node_file }}"
    dest: "{{ __node_code_staged }}"
    owner: root
    group: root
    mode: "0644"

# Ansible does not flush what it writes. Patroni, Valkey, Keepalived and LangFlow could not start with an archive that a power cut has torn.
- name: Put langflow-ha-node in place once the archive is on disk
  ansible.builtin.shell:
    cmd: |
      set -e
      if [ -x langflow-ha-node ] && cmp -s {{ __node_code_staged }} langflow-ha-node; then exit 0; fi
      install -m 0755 {{ __node_code_staged }} .langflow-ha-node.new
      sync .langflow-ha-node.new
      mv .langflow-ha-node.new langflow-ha-node
      sync .
      echo replaced
    chdir: "{{ __node_code_directory }}"
  register: __node_code_published
  changed_when: __node_code_published.stdout | default('') == 'replaced'
  when: not ansible_check_mode
