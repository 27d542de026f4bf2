---
# A certificate of its own, so that a new tenant leaves the node's certificate and the daemons that use it alone.
- name: Install the edge certificate of the tenant {{ __tls_tenant.name }}
  vars:
    __tls_path: "{{ tls_directory }}/tenants/{{ __tls_tenant.name }}.pem"
  block:
    - name: Create the directory of the tenants' certificates
      ansible.builtin.file:
        path: "{{ __tls_path | dirname }}"
        state: directory
        owner: root
        group: root
        mode: "0700"

    - name: Read the tenant's certificate and the node's key
      ansible.builtin.slurp:
        src: "{{ item }}"
      loop: ["{{ __tls_path }}", "{{ tls_directory }}/node.key"]
      register: __tls_held
      failed_when: false
      no_log: "{{ tls_no_log }}"

    - name: Issue the tenant's certificate from the site's CA
      when: not __tls_tenant.certificate_file and 'content' in __tls_held.results[1]
      block:
        - name: Check the expiry of the tenant's certificate
          community.crypto.x509_certificate_info:
            path: "{{ __tls_path }}"
            valid_at:
              renewal: "+{{ tls_renew_before_days }}d"
          register: __tls_tenant_validity
          when: "'content' in __tls_held.results[0]"

        - name: Create the certificate signing request of the tenant
          community.crypto.openssl_csr_pipe:
            privatekey_path: "{{ tls_directory }}/node.key"
            common_name: "{{ __tls_tenant.name }}"
            subject_alt_name: ["DNS:{{ __tls_tenant.host }}"]
            extended_key_usage: [serverAuth]
          register: __tls_tenant_request
          changed_when: false
          check_mode: false

        - name: Sign the tenant's certificate on the controller
          community.crypto.x509_certificate_pipe:
            provider: ownca
            content: >-
              {{ __tls_held.results[0].content | b64decode | regex_search('(?s)^.*?END CERTIFICATE-----\n')
                 if __tls_tenant_validity.valid_at.renewal | default(false) else omit }}
            csr_content: "{{ __tls_tenant_request.csr }}"
            ownca_content: "{{ tls_ca_certificate }}"
            ownca_privatekey_content: "{{ tls_ca_private_key }}"
            ownca_not_after: "+{{ tls_validity_days }}d"
            ownca_not_before: "-1h"
          delegate_to: localhost
          become: false
          vars:
            ansible_connection: local
            ansible_python_interpreter: "{{ ansible_playbook_python }}"
          register: __tls_tenant_signed
          no_log: "{{ tls_no_log }}"

    - name: Write the tenant's certificate and key
      ansible.builtin.copy:
        content: "{{ __tls_parts | map('trim') | join('\n') }}\n"
        dest: "{{ __tls_path }}"
        owner: root
        group: root
        mode: "0600"
      vars:
        __tls_parts: >-
          {{ query('pem', *[__tls_tenant.certificate_file, __tls_tenant.private_key_file] | select,
                   password=tls_edge_password) | unique
             if __tls_tenant.certificate_file
             else [__tls_tenant_signed.certificate | default('', true), __tls_held.results[1].content | default('') | b64decode] }}
      register: __tls_tenant_written
      diff: false
      no_log: "{{ tls_no_log }}"

    - name: Record the renewal of the tenant's certificate
      ansible.builtin.include_tasks: note.yml
      when: "'content' in __tls_held.results[0] and __tls_tenant_written is changed"
