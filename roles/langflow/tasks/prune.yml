---
- name: Find the other LangFlow releases
  ansible.builtin.find:
    paths: "{{ __langflow_releases_dir }}"
    file_type: directory
    excludes: "{{ __langflow_release }}"
  register: __langflow_old_releases

# The link already points to the new release, but LangFlow runs the previous one until its restart later in the run.
- name: Read which release the LangFlow process has loaded
  ansible.builtin.shell: >-
    grep --only-matching --max-count=1 '{{ __langflow_releases_dir }}/[^/]*'
    "/proc/$(systemctl show --value --property=MainPID langflow.service)/maps"
  register: __langflow_loaded
  changed_when: false
  # No match: LangFlow is stopped.
  failed_when: false
  check_mode: false
  when: __langflow_old_releases.files | length > langflow_keep_releases | int

- name: Remove the oldest LangFlow releases
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: absent
  loop: "{{ (__langflow_old_releases.files | sort(attribute='mtime', reverse=true))[langflow_keep_releases | int :] }}"
  loop_control:
    label: "{{ item.path }}"
  when: item.path not in __langflow_loaded.stdout_lines
