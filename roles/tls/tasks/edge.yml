---
- name: Read the node certificate and key as the default for the edge
  ansible.builtin.slurp:
    src: "{{ tls_directory }}/{{ item }}"
  loop:
    - node.crt
    - node.key
  register: __tls_own
  no_log: "{{ tls_no_log }}"
  check_mode: false
  failed_when: false
  when: tls_edge_certificate_file | length == 0

- name: Install the edge certificate
  when: >-
    tls_edge_certificate_file | length > 0
    or __tls_own.results | map(attribute='content', default='') | select | length == 2
  vars:
    __tls_edge_parts: >-
      {{ (__tls_own.results | map(attribute='content') | map('b64decode') | map('trim') | list
          + [tls_ca_certificate | trim])
         if tls_edge_certificate_file | length == 0 else
         query('pem', *[tls_edge_certificate_file, tls_edge_private_key_file] | select, password=tls_edge_password)
         | map('trim') | unique }}
    __tls_edge_text: "{{ __tls_edge_parts | join('\n') }}\n"
  block:
    - name: Read the checksum of the current edge certificate
      ansible.builtin.stat:
        path: "{{ tls_directory }}/edge.pem"
        checksum_algorithm: sha256
      register: __tls_edge

    # An operator's own certificate can change independently of the node certificate.
    - name: Record the renewal of the edge certificate
      ansible.builtin.include_tasks: note.yml
      when: __tls_edge.stat.exists and __tls_edge.stat.checksum != __tls_edge_text | hash('sha256')

    - name: Write the edge certificate and key
      ansible.builtin.copy:
        content: "{{ __tls_edge_text }}"
        dest: "{{ tls_directory }}/edge.pem"
        owner: root
        group: root
        mode: "0600"
      diff: false
      no_log: "{{ tls_no_log }}"
