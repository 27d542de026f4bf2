---
# Each node has a local copy of the package archive, so it needs no repository server and no other node.
- name: Read the package archive's checksum on the controller
  ansible.builtin.stat:
    path: "{{ base_package_archive }}"
    checksum_algorithm: sha256
    get_mime: false
  register: __base_archive_source
  delegate_to: localhost
  connection: local
  become: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Verify the package archive's checksum
  ansible.builtin.assert:
    that: __base_archive_source.stat.checksum | default('missing') == __base_archive_sha256
    fail_msg: >-
      base: base_package_archive ({{ base_package_archive }}) has sha256 {{ __base_archive_source.stat.checksum | default('(no such file)') }},
      but the expected checksum is {{ __base_archive_sha256 or 'unknown, because ' ~ base_package_archive ~ '.sha256 does not exist' }}. Unpack
      the kit's archive again (docs/airgap.md). It must be built with `--os` for every operating system of the nodes.
    quiet: true

- name: Check whether the package archive is fully unpacked on the node
  ansible.builtin.stat:
    path: "{{ __base_archive_directory }}/.complete"
  register: __base_archive_complete

# Without the archive, apt would report packages from other sources.
- name: Refuse check mode until the package archive is on the node
  ansible.builtin.assert:
    that: __base_archive_complete.stat.exists
    fail_msg: >-
      base: {{ base_package_archive }} is not on this node yet, so check mode cannot tell what would be installed. Copy it first with
      `ansible-playbook … playbooks/packages.yml`, which only changes the apt sources.
    quiet: true
  when: ansible_check_mode

- name: Create the package archive's directory
  ansible.builtin.file:
    path: "{{ __base_archive_directory }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Copy and unpack the package archive
  ansible.builtin.unarchive:
    src: "{{ base_package_archive }}"
    dest: "{{ __base_archive_directory }}"
    owner: root
    group: root
  when: not __base_archive_complete.stat.exists

# apt reads only this separate directory. The node's own sources stay untouched, and apply again when the variable is cleared.
- name: Create the apt sources directory for the package archive
  ansible.builtin.file:
    path: "{{ __base_archive_sources }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Point apt at the package archive
  ansible.builtin.template:
    src: archive.sources.j2
    dest: "{{ __base_archive_sources }}/archive.sources"
    owner: root
    group: root
    mode: "0644"

- name: Disable the other apt sources
  ansible.builtin.template:
    src: apt-archive.conf.j2
    dest: "{{ __base_archive_switch }}"
    owner: root
    group: root
    mode: "0644"

- name: Find older package archives
  ansible.builtin.find:
    paths: "{{ __base_archive_root }}"
    file_type: directory
  register: __base_archive_all

- name: Remove older package archives
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __base_archive_all.files | map(attribute='path') | reject('eq', __base_archive_directory) | list }}"
