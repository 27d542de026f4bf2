---
- name: Create the directory for local facts
  ansible.builtin.file:
    path: /etc/ansible/facts.d
    state: directory
    owner: root
    group: root
    mode: "0755"

# With this fact, the run that turns PgBouncer off keeps the way to it open until every LangFlow has restarted.
- name: Write the local fact of PgBouncer
  ansible.builtin.copy:
    content: "{}\n"
    dest: /etc/ansible/facts.d/langflow_ha_pgbouncer.fact
    owner: root
    group: root
    mode: "0644"
