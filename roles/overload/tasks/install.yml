---
- name: Look up the overload receiver's user
  ansible.builtin.getent:
    database: passwd
    key: "{{ overload_user }}"

- name: Create the overload receiver directory
  ansible.builtin.file:
    path: "{{ overload_directory }}"
    state: directory
    owner: root
    group: "{{ __overload_gid }}"
    mode: "0750"
  vars:
    __overload_gid: "{{ ansible_facts['getent_passwd'][overload_user][2] }}"

- name: Generate the overload receiver's private key
  community.crypto.openssl_privatekey:
    path: "{{ overload_directory }}/receiver.key"
    type: ECC
    curve: secp256r1
    format: pkcs8
    owner: "{{ overload_user }}"
    mode: "0400"
  when: not ansible_check_mode
  notify: Restart the overload receiver

- name: Generate the overload receiver's certificate request
  community.crypto.openssl_csr_pipe:
    privatekey_path: "{{ overload_directory }}/receiver.key"
    common_name: "{{ __overload_host }}"
    subject_alt_name: ["{{ ('IP:' if __overload_host is match('[0-9.]+$') else 'DNS:') ~ __overload_host }}"]
    extended_key_usage: [serverAuth]
  register: __overload_request
  changed_when: false
  when: not ansible_check_mode
  vars:
    __overload_host: "{{ overload_url | urlsplit('hostname') }}"

# A missing or damaged certificate gives no result, and is signed again too.
- name: Check whether the overload receiver's certificate has half its life left
  community.crypto.x509_certificate_info:
    path: "{{ overload_directory }}/receiver.crt"
    valid_at:
      half_life: "+912d"
  register: __overload_certificate
  failed_when: false
  when: not ansible_check_mode

# The certificate has a long validity, because this role runs rarely.
- name: Sign the overload receiver's certificate with the site CA
  community.crypto.x509_certificate:
    path: "{{ overload_directory }}/receiver.crt"
    provider: ownca
    force: "{{ not __overload_certificate.valid_at.half_life | default(false) }}"
    csr_content: "{{ __overload_request.csr }}"
    ownca_content: "{{ overload_ca_certificate }}"
    ownca_privatekey_content: "{{ overload_ca_private_key }}"
    ownca_not_after: "+1825d"
    ownca_not_before: "-1h"
    owner: root
    mode: "0644"
  no_log: "{{ overload_no_log }}"
  when: not ansible_check_mode
  notify: Restart the overload receiver
