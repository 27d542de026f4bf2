---
# The branch's reflog is the environment's deployment history. The previous commit is deployed/<site>@{1}.
- name: Read the previously deployed flows commit
  ansible.builtin.command:
    argv: [git, -C, "{{ flows_repository }}", rev-parse, --verify, --quiet, "{{ __flows_branch }}"]
  register: __flows_before
  failed_when: false
  changed_when: false
  delegate_to: localhost
  become: false

- name: Move the environment's branch to the deployed commit
  ansible.builtin.command:
    argv: [git, -C, "{{ flows_repository }}", update-ref, --create-reflog, -m, flows, "{{ __flows_branch }}", "{{ __flows_commit.stdout }}"]
  when: __flows_before.stdout != __flows_commit.stdout
  changed_when: true
  delegate_to: localhost
  become: false
