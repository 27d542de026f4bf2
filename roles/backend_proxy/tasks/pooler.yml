---
# Without PgBouncer, the reload waits for the end of the play. A LangFlow that starts in this play needs the new port earlier.
- name: Apply the backend proxy's configuration
  ansible.builtin.meta: flush_handlers
