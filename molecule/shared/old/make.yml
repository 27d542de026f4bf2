---
# A typical single-node LangFlow: one service, SQLite, its own secret key and user data.
- name: Create an old instance
  hosts: adopt_source
  become: true
  gather_facts: false
  vars:
    old: /srv/langflow-old
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    password: "{{ lookup('ansible.builtin.password', '/dev/null', length=16) }}"
  tasks:
    - name: Create the old instance's directory
      ansible.builtin.file:
        path: "{{ old }}"
        state: directory
        owner: langflow
        group: langflow
        mode: "0700"

    - name: Write the old instance's superuser password
      ansible.builtin.copy:
        content: "LANGFLOW_SUPERUSER_PASSWORD={{ password }}\n"
        dest: "{{ old }}/environment"
        owner: root
        group: root
        mode: "0600"
        force: false

    - name: Write the old instance's systemd unit
      ansible.builtin.copy:
        src: langflow-old.service
        dest: /etc/systemd/system/langflow-old.service
        mode: "0644"

    - name: Start the old instance
      ansible.builtin.systemd_service:
        name: langflow-old.service
        state: started
        daemon_reload: true

    - name: Wait until the old instance answers
      ansible.builtin.import_tasks: answers.yml

    - name: Copy the test data script and flows
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: "{{ old }}/"
        mode: "0644"
      loop:
        - fill.py
        - "{{ project }}/scripts/langflow_ha/drills/data/echo_flow.json"
        - "{{ project }}/scripts/langflow_ha/drills/runs/flow.py"

    - name: Read the old instance's superuser password
      ansible.builtin.slurp:
        src: "{{ old }}/environment"
      register: environment_file

    - name: Fill the old instance with test data
      ansible.builtin.command:
        argv: [python3, "{{ old }}/fill.py", http://127.0.0.1:7900, "{{ old }}/echo_flow.json", ann]
        stdin: "{{ (environment_file.content | b64decode).partition('=')[2] }}"
      register: filled
      changed_when: true

    - name: Save the expected data for later checks
      ansible.builtin.copy:
        content: "{{ filled.stdout }}"
        dest: "{{ project }}/.lab/molecule-{{ scenario }}/old-instance.json"
        mode: "0600"
      delegate_to: localhost
      connection: local
      become: false
      vars:
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: Fetch the old instance's secret key
      ansible.builtin.fetch:
        src: "{{ old }}/secret_key"
        dest: "{{ project }}/.lab/molecule-{{ scenario }}/old-secret-key"
        flat: true
