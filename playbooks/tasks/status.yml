---
# Registers the output of `langflow-ha status` as __cluster_status. Exit code 1: no failover is possible now; 2: no node answers.
# Parameter: awaited, whether to wait until a failover is possible and the current node gets traffic. At a standby site no node does.
- name: Query the cluster status
  ansible.builtin.command:
    argv: "{{ [__controller_command, 'status', '--json', '--inventory', __inventory_source] }}"
  # Tasks run in the playbook's directory, but the operator may have given a path relative to their own.
  environment:
    ANSIBLE_VAULT_PASSWORD_FILE: "{{ lookup('ansible.builtin.config', 'DEFAULT_VAULT_PASSWORD_FILE') | default('', true) }}"
  register: __cluster_status
  until: __is_well if __awaited else not __is_healing
  retries: "{{ __patience }}"
  delay: 5
  # Repeats the `until` condition, because failed_when also decides the result of the last retry.
  failed_when: __cluster_status.rc not in [0, 1] or (__awaited and not __is_well)
  changed_when: false
  check_mode: false
  run_once: true
  become: false
  delegate_to: localhost
  vars:
    __awaited: "{{ awaited | default(false) }}"
    # MinIO's healing ends by itself, so it is worth waiting for if nothing else is wrong. The last attempt returns the "no".
    __is_healing: >-
      {{ __cluster_status.rc == 1 and __cluster_status.attempts | default(1) < __patience | int
         and (__cluster_status.stdout | from_json).verdict.because | reject('search', 'still healing') | length == 0 }}
    __is_well: >-
      {{ __cluster_status.rc == 0
         and (__at_standby
              or (__cluster_status.stdout | from_json).nodes | selectattr('name', 'eq', inventory_hostname)
                 | rejectattr('traffic', 'in', ['UP', '']) | length == 0) }}
