---
# Checks what a client sees, because a daemon that missed the new file keeps serving a certificate that expires sooner.
- name: Read the installed certificates
  ansible.builtin.slurp:
    src: "{{ tls_directory }}/{{ item }}"
  loop: "{{ tls_shown_at | map(attribute='file', default='node.crt') | unique | list }}"
  register: __tls_files
  # edge.pem contains the private key.
  no_log: "{{ tls_no_log }}"

- name: Wait until each daemon serves the installed certificate
  ansible.builtin.command:
    argv: "{{ ['timeout', '5', 'openssl', 's_client', '-connect', __tls_host ~ ':' ~ item.port] + (['-starttls', item.starttls] if item.starttls | default('') else []) }}"
    stdin: Q
  loop: "{{ tls_shown_at }}"
  loop_control:
    label: "{{ item.port }}"
  register: __tls_shown
  until: __tls_wanted in __tls_shown.stdout | split | join
  retries: "{{ tls_shown_within_seconds // 3 }}"
  delay: 3
  changed_when: false
  failed_when: __tls_wanted not in __tls_shown.stdout | split | join
  vars:
    __tls_host: "{{ tls_address | url_host }}"
    # Compare only the base64 body, because openssl prints different surrounding text and line breaks.
    __tls_wanted: >-
      {{ (__tls_files.results | selectattr('item', 'eq', item.file | default('node.crt')) | first).content
         | b64decode | regex_search('BEGIN CERTIFICATE-----([^-]+)', '\1') | first | split | join }}
  when: not ansible_check_mode

- name: Remove the marker for a pending certificate reload
  ansible.builtin.file:
    path: "{{ __tls_renewed_file }}"
    state: absent
