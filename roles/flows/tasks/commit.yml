---
- name: Resolve the commit in the flows repository
  ansible.builtin.command:
    argv: [git, -C, "{{ flows_repository }}", rev-parse, --verify, --end-of-options, "{{ __flows_wanted }}^{commit}"]
  register: __flows_commit
  failed_when: false
  changed_when: false
  check_mode: false
  delegate_to: localhost
  become: false

- name: Fail if the flows commit does not exist
  ansible.builtin.assert:
    that: __flows_commit.rc == 0
    fail_msg: >-
      flows_repository ({{ flows_repository }}) does not contain {{ __flows_wanted }}
      ({{ 'created by the first push' if flows_verb == 'drift' else 'flows_commit' }}): {{ __flows_commit.stderr }}
    quiet: true

- name: Check whether the commit was pushed to the preceding environment
  ansible.builtin.command:
    argv: [git, -C, "{{ flows_repository }}", merge-base, --is-ancestor, "{{ __flows_commit.stdout }}", "deployed/{{ flows_promoted_from }}"]
  register: __flows_promoted
  failed_when: false
  changed_when: false
  check_mode: false
  delegate_to: localhost
  become: false
  when: flows_promoted_from | length > 0 and flows_verb != 'drift'

- name: Refuse a commit that skipped the preceding environment
  ansible.builtin.assert:
    that: __flows_promoted is skipped or __flows_promoted.rc == 0
    fail_msg: >-
      {{ __flows_commit.stdout[:12] }} was not pushed to {{ flows_promoted_from }} (flows_promoted_from) yet: push it there first, or fetch
      the branch deployed/{{ flows_promoted_from }} if another controller did. {{ __flows_promoted.stderr | default('') }}
    quiet: true

- name: Create a temporary file for the flows archive
  ansible.builtin.tempfile:
    prefix: langflow-ha-flows.
    suffix: .tar
  register: __flows_packed
  changed_when: false
  check_mode: false
  delegate_to: localhost
  become: false

- name: Pack the flows of the commit
  ansible.builtin.command:
    argv:
      - git
      - -C
      - "{{ flows_repository }}"
      - archive
      - --format=tar
      - "--output={{ __flows_packed.path }}"
      - "{{ __flows_commit.stdout }}:{{ flows_directory }}"
  changed_when: false
  check_mode: false
  delegate_to: localhost
  become: false

- name: Unpack the flows on the node
  ansible.builtin.unarchive:
    src: "{{ __flows_packed.path }}"
    dest: "{{ __flows_tree.path }}"
    owner: "{{ flows_run_as }}"
  check_mode: false
  changed_when: false

- name: Remove the flows archive from the controller
  ansible.builtin.file:
    path: "{{ __flows_packed.path }}"
    state: absent
  check_mode: false
  changed_when: false
  delegate_to: localhost
  become: false
