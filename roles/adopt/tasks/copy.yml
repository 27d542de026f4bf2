---
# Parameters: __adopt_changed_since (epoch; older files are already on the node), __adopt_stopped.
- name: Transfer a copy of the old instance to this node
  block:
    # The login user owns the directory so that fetch can stream the archive. With become, fetch loads it into memory.
    - name: Create a temporary directory on the old host
      ansible.builtin.tempfile:
        state: directory
        path: "{{ adopt_source_work_directory }}"
        prefix: langflow-adopt-
      register: __adopt_there
      delegate_to: "{{ adopt_source_host }}"
      become: false
      changed_when: false
      check_mode: false

    - name: Create a temporary directory on the controller
      ansible.builtin.tempfile:
        state: directory
        prefix: langflow-adopt-
      register: __adopt_here
      delegate_to: localhost
      connection: local
      become: false
      changed_when: false
      check_mode: false
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    # Before the files, so that the archive has every file that the dump lists.
    - name: Dump a PostgreSQL source
      ansible.builtin.include_tasks: postgresql_dump.yml
      when: __adopt_from_postgresql

    - name: Pack the old instance's database and files
      adopt_source:
        database: "{{ '' if __adopt_from_postgresql else adopt_source_database }}"
        directory: "{{ adopt_source_directory }}"
        archive: "{{ __adopt_there.path }}/langflow.tar"
        changed_since: "{{ __adopt_changed_since }}"
        must_be_closed: "{{ __adopt_stopped }}"
      register: __adopt_copied
      delegate_to: "{{ adopt_source_host }}"
      changed_when: false
      check_mode: false

    - name: Create the adoption work directories on this node
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        owner: "{{ item.owner }}"
        group: langflow
        mode: "{{ item.mode }}"
      loop:
        - {path: "{{ __adopt_work }}", owner: root, mode: "0750"}
        - {path: "{{ __adopt_copy }}", owner: langflow, mode: "0700"}
      loop_control:
        label: "{{ item.path }}"
      changed_when: false
      check_mode: false

    - name: Check the free disk space for the archive
      ansible.builtin.import_tasks: disk_space.yml

    - name: Fetch the archive from the old host
      ansible.builtin.fetch:
        src: "{{ __adopt_there.path }}/langflow.tar"
        dest: "{{ __adopt_here.path }}/langflow.tar"
        flat: true
      delegate_to: "{{ adopt_source_host }}"
      become: false
      changed_when: false
      check_mode: false

    - name: Copy the archive to this node
      ansible.builtin.copy:
        src: "{{ __adopt_here.path }}/langflow.tar"
        dest: "{{ __adopt_archive }}"
        owner: root
        group: langflow
        mode: "0640"
      changed_when: false
      check_mode: false

    - name: Unpack the archive as the langflow user
      ansible.builtin.command:
        argv: [runuser, -u, langflow, --, tar, --extract, "--file={{ __adopt_archive }}", "--directory={{ __adopt_copy }}"]
      changed_when: false
      check_mode: false

    - name: Remove the unpacked archive from this node
      ansible.builtin.file:
        path: "{{ __adopt_archive }}"
        state: absent
      changed_when: false
      check_mode: false

    - name: Restore a PostgreSQL source
      ansible.builtin.include_tasks: postgresql_restore.yml
      when: __adopt_from_postgresql

  always:
    - name: Remove the archive from the old host
      ansible.builtin.file:
        path: "{{ __adopt_there.path }}"
        state: absent
      delegate_to: "{{ adopt_source_host }}"
      when: __adopt_there.path is defined
      changed_when: false
      check_mode: false

    - name: Remove the archive from the controller
      ansible.builtin.file:
        path: "{{ __adopt_here.path }}"
        state: absent
      delegate_to: localhost
      connection: local
      become: false
      when: __adopt_here.path is defined
      changed_when: false
      check_mode: false
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
