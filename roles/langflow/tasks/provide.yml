---
- name: Read LangFlow's environment file {{ __langflow_env_file }}
  ansible.builtin.slurp:
    src: "{{ __langflow_env_file }}"
  register: __langflow_deployed
  failed_when: false
  no_log: "{{ langflow_no_log }}"

# With another secret key, the running LangFlow could not decrypt the file.
- name: Check that LangFlow can decrypt its file of models and shared variables
  ansible.builtin.assert:
    that:
      - __langflow_provided_file in deployed
      - ('LANGFLOW_SECRET_KEY="' ~ __langflow_key_in_use ~ '"') in deployed
    fail_msg: >-
      {{ __langflow_env_file }} is missing, is from an earlier kit or has another secret key, so this LangFlow keeps its
      previous models and shared variables. Run site.yml.
    quiet: true
  vars:
    deployed: "{{ __langflow_deployed.content | default('') | b64decode }}"

- name: Replace the models and shared variables
  ansible.builtin.import_tasks: write_provided.yml
