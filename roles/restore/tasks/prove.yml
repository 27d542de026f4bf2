---
- name: Ask Patroni whether this node is the primary
  ansible.builtin.uri:
    url: "{{ restore_patroni_url }}/primary"
    ca_path: "{{ restore_tls_ca_file }}"
    # 503: not the primary. -1: no answer, which is acceptable because the restore test needs only a live primary.
    status_code: [200, 503, -1]
    timeout: 5
  register: __restore_primary

- name: Refuse a cluster without a primary
  ansible.builtin.assert:
    that: __restore_primaries | length == 1
    fail_msg: >-
      The restore test needs exactly one primary (found: {{ __restore_primaries | join(', ') or 'none' }}). Repair the cluster first (see
      langflow-ha status).
    quiet: true

- name: Create a restore point and record the row counts and checksums
  ansible.builtin.command:
    argv: ["{{ restore_command }}", figures, --point, "proof-{{ lookup('pipe', 'date +%s') }}"]
  register: __restore_figures
  changed_when: true
  when: inventory_hostname == __restore_primaries | first

- name: Restore a scratch database to the restore point and compare the tables
  ansible.builtin.command:
    argv: ["{{ restore_command }}", prove, --point, "{{ __restore_claims.cmd | last }}"]
    stdin: "{{ __restore_claims.stdout }}"
  register: __restore_proof
  changed_when: false
  failed_when: __restore_proof.rc not in [0, 3]
  # Prefer a standby, to spare the primary, and one that can run LangFlow's integrity check. Use the primary only if it is alone.
  when: inventory_hostname == (__restore_standbys | select('in', restore_application_nodes) | list + __restore_standbys + __restore_primaries) | first
  vars:
    __restore_standbys: "{{ ansible_play_hosts | reject('in', __restore_primaries) | list }}"
    __restore_claims: "{{ hostvars[__restore_primaries | first].__restore_figures }}"

- name: Check the result of the restore test
  ansible.builtin.assert:
    that: __restore_outcome.passed
    success_msg: >-
      Backup {{ __restore_outcome.backup }}: {{ __restore_outcome.tables }} tables with {{ __restore_outcome.rows }} rows equal,
      integrity {{ __restore_outcome.integrity }}, {{ __restore_outcome.bytes }} bytes restored in {{ __restore_outcome.seconds }} s.
    fail_msg: >-
      Backup {{ __restore_outcome.backup }} failed the restore test: {{ __restore_outcome.differences | join('; ') or 'no difference' }};
      integrity: {{ __restore_outcome.integrity }}.
  vars:
    __restore_outcome: "{{ __restore_proof.stdout | from_json }}"
  when: __restore_proof is not skipped
