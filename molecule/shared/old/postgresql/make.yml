---
- name: Install LangFlow 1.12.8 and a PostgreSQL for it
  hosts: adopt_source
  become: true
  gather_facts: false
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    lock: "{{ project }}/roles/langflow/files/requirements-1.12.8-cp313.txt"
    digest: "{{ lookup('ansible.builtin.file', lock, rstrip=false) | hash('sha256') }}"
    bundle: "{{ project }}/.artefacts/langflow-1.12.8-{{ digest[:12] }}-cp313-x86_64.tar"
  tasks:
    - name: Build the bundle of LangFlow 1.12.8
      ansible.builtin.command:
        argv: [langflow-ha, bundle, build, --only=langflow, --version=1.12.8, --os=debian13]
        creates: "{{ bundle }}"
      delegate_to: localhost
      connection: local
      become: false
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: Create the langflow user
      ansible.builtin.user:
        name: langflow
        system: true
        create_home: false

    - name: Copy the old instance's bundle, installer and units
      ansible.builtin.copy:
        src: "{{ item.src }}"
        dest: "{{ item.dest }}"
        mode: "0644"
      loop:
        - {src: "{{ bundle }}", dest: /opt/langflow-old.tar}
        - {src: "{{ project }}/scripts/langflow_ha/node/langflow/install_release.py", dest: /opt/}
        - {src: fingerprint.sql, dest: /opt/}
        - {src: postgresql-old.service, dest: /etc/systemd/system/}
        - {src: override.conf, dest: /etc/systemd/system/langflow-old.service.d/}

    - name: Install LangFlow 1.12.8
      ansible.builtin.command:
        argv:
          - /usr/bin/python3
          - /opt/install_release.py
          - --bundle=/opt/langflow-old.tar
          - "--bundle-sha256={{ lookup('ansible.builtin.file', bundle ~ '.sha256').split()[0] }}"
          - "--lock-sha256={{ digest }}"
          - --release=/opt/langflow-old
          - --uncompiled=kubernetes,litellm,sympy,transformers
          - --no-flush
        creates: /opt/langflow-old/.complete

    - name: Start the old PostgreSQL
      ansible.builtin.systemd_service:
        name: postgresql-old.service
        state: started
        daemon_reload: true

    - name: Create a login that can only read
      ansible.builtin.command:
        argv: [psql, "postgresql://old@127.0.0.1:7901/postgres", -c, CREATE USER reader IN ROLE pg_read_all_data]
      changed_when: true

- name: Start and fill the old instance
  ansible.builtin.import_playbook: ../make.yml

- name: Record the old database's content
  hosts: adopt_source
  become: true
  gather_facts: false
  tasks:
    - name: Save the old database's fingerprint
      ansible.builtin.command:
        argv: [psql, "{{ adopt_source_url }}", -vON_ERROR_STOP=1, -Atf, /opt/fingerprint.sql, -o, /opt/fingerprint]
      changed_when: true

    - name: Dump the old database to a file
      ansible.builtin.command:
        argv: [pg_dump, --format=custom, --file=/opt/langflow-old.dump, "{{ adopt_source_url }}"]
      changed_when: true
