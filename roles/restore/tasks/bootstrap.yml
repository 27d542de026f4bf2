---
# Patroni bootstraps a cluster from an existing data directory only if etcd has no state of the old cluster.
- name: Remove the old cluster from etcd
  ansible.builtin.command:
    argv: [patronictl, remove, "{{ restore_scope }}"]
    stdin: "{{ restore_scope }}\nYes I am aware\n"
  register: __restore_removed
  # Until a crashed leader's lease expires, patronictl also asks for the leader's name and fails.
  until: __restore_removed.rc == 0
  retries: 20
  delay: 3
  changed_when: true

- name: Start Patroni on the restored data directory
  ansible.builtin.systemd_service:
    name: patroni.service
    state: started

- name: Wait until the restored PostgreSQL is primary
  ansible.builtin.uri:
    url: "{{ restore_patroni_url }}/primary"
    ca_path: "{{ restore_tls_ca_file }}"
    timeout: 5
  register: __restore_leads
  until: __restore_leads.status == 200
  retries: "{{ __restore_tries }}"
  delay: 2

# If none was saved, Patroni uses the backup's configuration, which it keeps in the data directory.
- name: Reapply the saved Patroni cluster configuration
  ansible.builtin.shell:
    cmd: >-
      test ! -s {{ __restore_configuration }} ||
      patronictl edit-config {{ restore_scope | quote }} --replace {{ __restore_configuration }} --force --quiet
  register: __restore_configured
  # Patroni creates the config key one loop after the promotion, and patronictl fails until then.
  until: __restore_configured.rc == 0
  retries: 20
  delay: 3
  changed_when: true
