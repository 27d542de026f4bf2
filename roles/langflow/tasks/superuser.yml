---
# LangFlow reads the password from its environment only on the first start. Later changes need a login with the previous password.
- name: Log in to LangFlow with the new superuser password
  ansible.builtin.uri:
    url: "{{ __langflow_url }}/api/v1/login"
    method: POST
    body_format: form-urlencoded
    body:
      username: "{{ langflow_superuser }}"
      password: "{{ langflow_superuser_password }}"
    status_code: [200, 401]
    timeout: 30
  register: __langflow_login
  # LangFlow allows five logins a minute (429).
  until: __langflow_login is success
  retries: 6
  delay: 15
  run_once: true
  check_mode: false
  no_log: "{{ langflow_no_log }}"
  when: langflow_superuser_former_password | length > 0

- name: Replace the previous LangFlow superuser password
  run_once: true
  no_log: "{{ langflow_no_log }}"
  when:
    - langflow_superuser_former_password | length > 0
    - __langflow_login.status == 401
    - not ansible_check_mode
  block:
    - name: Log in to LangFlow with the previous superuser password
      ansible.builtin.uri:
        url: "{{ __langflow_url }}/api/v1/login"
        method: POST
        body_format: form-urlencoded
        body:
          username: "{{ langflow_superuser }}"
          password: "{{ langflow_superuser_former_password }}"
        timeout: 30
      register: __langflow_former_login
      until: __langflow_former_login is success
      retries: 6
      delay: 15

    - name: Read the ID of the LangFlow superuser
      ansible.builtin.uri:
        url: "{{ __langflow_url }}/api/v1/users/whoami"
        headers: &bearer
          Authorization: "Bearer {{ __langflow_former_login.json.access_token }}"
        timeout: 30
      register: __langflow_whoami

    - name: Set the new LangFlow superuser password
      ansible.builtin.uri:
        url: "{{ __langflow_url }}/api/v1/users/{{ __langflow_whoami.json.id }}/reset-password"
        method: PATCH
        headers: *bearer
        body_format: json
        body:
          current_password: "{{ langflow_superuser_former_password }}"
          password: "{{ langflow_superuser_password }}"
        timeout: 30
      changed_when: true
