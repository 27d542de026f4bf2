---
- name: Look up the minio user (absent in check mode on a new node)
  ansible.builtin.getent:
    database: passwd
    key: minio
    fail_key: false
  when: ansible_check_mode

- name: Configure MinIO on the node
  when: not ansible_check_mode or ansible_facts['getent_passwd']['minio'] is not none
  block:
    - name: Create the MinIO directories
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        owner: "{{ item.owner }}"
        group: "{{ item.owner }}"
        mode: "{{ item.mode }}"
      loop: "{{ __minio_dirs + __minio_drive_dirs }}"
      loop_control:
        label: "{{ item.path }}"
      vars:
        __minio_dirs:
          # Missing parent directories get the same owner and mode.
          - {path: "{{ __minio_config_dir }}/certs/CAs", owner: root, mode: "0755"}
          - {path: "{{ __minio_config_dir }}/client", owner: root, mode: "0700"}
          - {path: "{{ __minio_config_dir }}/client/certs/CAs", owner: root, mode: "0700"}
          - {path: /var/lib/minio, owner: minio, mode: "0750"}
        __minio_drive_dirs: >-
          {{ minio_drives | map('community.general.dict_kv', 'path')
             | map('combine', {'owner': 'minio', 'mode': '0750'}) }}

    - name: Link the certificates under the names that MinIO and the client expect
      ansible.builtin.file:
        src: "{{ minio_tls_dir }}/{{ item.src }}"
        dest: "{{ __minio_config_dir }}/{{ item.dest }}"
        state: link
        force: "{{ ansible_check_mode }}"
      loop:
        - {src: node.crt, dest: certs/public.crt}
        - {src: node.key, dest: certs/private.key}
        - {src: ca.crt, dest: certs/CAs/site.crt}
        - {src: ca.crt, dest: client/certs/CAs/site.crt}
      loop_control:
        label: "{{ item.dest }}"

    - name: Write the MinIO environment file
      service_file:
        src: minio.env.j2
        dest: "{{ __minio_config_dir }}/minio.env"
        owner: root
        group: root
        mode: "0600"
      no_log: "{{ minio_no_log }}"
      notify: Mark for a restart

    - name: Write the MinIO client configuration
      ansible.builtin.template:
        src: client.json.j2
        dest: "{{ __minio_config_dir }}/client/config.json"
        owner: root
        group: root
        mode: "0600"
        validate: python3 -m json.tool %s /dev/null
      no_log: "{{ minio_no_log }}"
