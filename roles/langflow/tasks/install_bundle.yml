---
- name: Check that the LangFlow bundle exists on the controller
  ansible.builtin.assert:
    that: __langflow_bundle is file
    fail_msg: >-
      {{ __langflow_bundle }} is not a file on the controller: create it with `langflow-ha bundle build --version {{ langflow_version }} --os
      {{ langflow_system }}{{ ' -i ' ~ langflow_lock_directory if langflow_lock_directory else '' }}`,
      or set langflow_bundle.
    quiet: true

- name: Copy the LangFlow bundle to the node
  ansible.builtin.copy:
    src: "{{ __langflow_bundle }}"
    dest: /opt/langflow/bundle.tar
    owner: root
    group: root
    mode: "0600"

# In a unit with low weights. In the SSH session it would take almost as much CPU as the LangFlow that serves.
- name: Install the LangFlow wheels
  ansible.builtin.command:
    argv:
      - systemd-run
      - --quiet
      - --wait
      - --collect
      - --pipe
      - --unit=langflow-install-release
      - --property=CPUWeight=5
      - --nice=19  # for hosts without the cpu controller, such as some containers
      - --property=IOWeight=10
      - /usr/local/bin/langflow-ha-node
      - langflow-install-release
      - --bundle=/opt/langflow/bundle.tar
      - "--bundle-sha256={{ langflow_bundle_sha256
        or lookup('ansible.builtin.file', __langflow_bundle ~ '.sha256').split()[0] }}"
      - "--lock-sha256={{ __langflow_lock_sha256 }}"
      - "--release={{ __langflow_release_dir }}"
      - --running=/opt/langflow/current
      - "--uncompiled={{ langflow_uncompiled_packages | join(',') }}"
      - "{{ '--flush' if __langflow_running else '--no-flush' }}"
    creates: "{{ __langflow_release_dir }}/.complete"

- name: Remove the LangFlow bundle from the node
  ansible.builtin.file:
    path: /opt/langflow/bundle.tar
    state: absent
