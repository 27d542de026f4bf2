---
- name: Install the site's CA certificate
  ansible.builtin.copy:
    content: "{{ tls_ca_certificate | trim }}\n"
    dest: "{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - "{{ tls_directory }}/ca.crt"
    - /usr/local/share/ca-certificates/langflow-ha-site.crt
  notify: Trust the certificate authority

- name: Make the private key of the node
  community.crypto.openssl_privatekey:
    path: "{{ tls_directory }}/node.key"
    type: ECC
    curve: secp256r1
    format: pkcs8
    owner: root
    group: "{{ tls_group }}"
    mode: "0640"

- name: Read the current node certificate
  ansible.builtin.slurp:
    src: "{{ tls_directory }}/node.crt"
  register: __tls_present
  failed_when: false

- name: Create the certificate signing request of the node
  community.crypto.openssl_csr_pipe:
    privatekey_path: "{{ tls_directory }}/node.key"
    common_name: "{{ tls_node_name }}"
    subject_alt_name: "{{ tls_subject_alt_names }}"
    key_usage:
      - digitalSignature
    key_usage_critical: true
    extended_key_usage:
      - serverAuth
      - clientAuth
  register: __tls_request
  changed_when: false
  check_mode: false
  when: not ansible_check_mode or 'content' in __tls_present

- name: Check the expiry of the current node certificate
  community.crypto.x509_certificate_info:
    path: "{{ tls_directory }}/node.crt"
    valid_at:
      renewal: "+{{ tls_renew_before_days }}d"
  register: __tls_validity
  when: "'content' in __tls_present"

- name: Sign the node certificate on the controller
  community.crypto.x509_certificate_pipe:
    provider: ownca
    content: "{{ __tls_present.content | b64decode if __tls_validity.valid_at.renewal | default(false) else omit }}"
    csr_content: "{{ __tls_request.csr }}"
    ownca_content: "{{ tls_ca_certificate }}"
    ownca_privatekey_content: "{{ tls_ca_private_key }}"
    ownca_not_after: "+{{ tls_validity_days }}d"
    ownca_not_before: "-1h"
  delegate_to: localhost
  become: false
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  register: __tls_signed
  no_log: "{{ tls_no_log }}"
  when: __tls_request is not skipped

- name: Record the renewal of the node certificate
  ansible.builtin.include_tasks: note.yml
  when: "'content' in __tls_present and __tls_signed is changed"

- name: Install the certificate of the node
  ansible.builtin.copy:
    content: "{{ __tls_signed.certificate }}"
    dest: "{{ tls_directory }}/node.crt"
    owner: root
    group: root
    mode: "0644"
  when:
    - __tls_request is not skipped
    # In check mode, a certificate that would be re-signed has no content yet.
    - __tls_signed.certificate is truthy
