---
# The client alias "ha" is the administrator on this member. Each bucket also has an alias for its user.
# An access key is a secret too (docs/storage.md), so it is an argument only where the client has no other way.
- name: Read the MinIO bucket, policy and user
  ansible.builtin.command:
    cmd: "{{ __minio_client }} {{ item }}"
  loop:
    - stat ha/{{ __minio_bucket.name }}
    - version info ha/{{ __minio_bucket.name }}
    - admin policy info ha {{ __minio_policy_name }}
    - admin user list ha
    - ls {{ __minio_bucket.alias }}/{{ __minio_bucket.name }}
    - ilm rule export ha/{{ __minio_bucket.name }}
    - retention info --default ha/{{ __minio_bucket.name }}
  register: __minio_reads
  changed_when: false
  no_log: "{{ minio_no_log }}"
  failed_when: false
  check_mode: false

- name: Compare the MinIO bucket, policy and user with the desired state
  ansible.builtin.set_fact:
    __minio_has_bucket: "{{ __minio_reads.results[0].rc == 0 }}"
    __minio_has_versions: "{{ __minio_versions.versioning.status | default('') == 'Enabled' }}"
    __minio_has_lock: "{{ __minio_reads.results[6].rc == 0 }}"
    __minio_has_lifecycle: "{{ __minio_lifecycle_is == __minio_lifecycle }}"
    __minio_has_policy: "{{ __minio_rules_are == __minio_rules_should_be }}"
    __minio_has_grant: "{{ __minio_granted }}"
    # A user that has the policy but cannot list the bucket has a different secret key, and is rewritten below.
    __minio_has_user: "{{ __minio_user_is | length > 0 and (not __minio_granted or __minio_reads.results[4].rc == 0) }}"
  vars:
    __minio_answers: "{{ __minio_reads.results | map(attribute='stdout') | map('default', '{}', true) | list }}"
    __minio_versions: "{{ __minio_answers[1] | from_json if __minio_reads.results[1].rc == 0 else {} }}"
    __minio_lifecycle_is: "{{ (__minio_answers[5] | from_json).config.Rules | default([]) if __minio_reads.results[5].rc == 0 else [] }}"
    __minio_policy_is: "{{ __minio_answers[2] | from_json if __minio_reads.results[2].rc == 0 else {} }}"
    # MinIO returns the actions in its own order.
    __minio_statements: "{{ __minio_policy_is.policyInfo.Policy.Statement | default([]) }}"
    __minio_rules_are: "{{ __minio_statements | map(attribute='Resource') | zip(__minio_statements | map(attribute='Action') | map('sort')) | sort }}"
    __minio_rules_should_be: >-
      {{ __minio_policy.Statement | map(attribute='Resource') | zip(__minio_policy.Statement | map(attribute='Action') | map('sort')) | sort }}
    __minio_user_is: >-
      {{ __minio_reads.results[3].stdout_lines | map('from_json') | selectattr('accessKey', 'eq', __minio_bucket.access_key) | first | default({})
         if __minio_reads.results[3].rc == 0 else {} }}
    __minio_granted: "{{ __minio_policy_name in (__minio_user_is.policyName | default('')).split(',') }}"

- name: Configure the MinIO bucket, policy and user
  when: __minio_reads.results[0].rc == 0 or not ansible_check_mode
  block:
    - name: Create the MinIO bucket
      ansible.builtin.command:
        cmd: "{{ __minio_client }} mb --ignore-existing ha/{{ __minio_bucket.name }}"
      changed_when: true
      when: not __minio_has_bucket

    - name: Enable versioning on the MinIO bucket
      ansible.builtin.command:
        cmd: "{{ __minio_client }} version enable ha/{{ __minio_bucket.name }}"
      changed_when: true
      when: __minio_bucket.versioned and not __minio_has_versions

    - name: Enable object lock on the MinIO bucket
      ansible.builtin.command:
        cmd: /usr/local/bin/langflow-ha-node store-lock {{ __minio_bucket.name }} {{ __minio_client }}
      changed_when: true
      when: __minio_bucket.versioned and not __minio_has_lock

    - name: Set the expiry of old object versions in MinIO
      ansible.builtin.command:
        cmd: "{{ __minio_client }} ilm rule import ha/{{ __minio_bucket.name }}"
        stdin: "{{ {'Rules': __minio_lifecycle} | to_json }}"
      changed_when: true
      when: not __minio_has_lifecycle and __minio_lifecycle | length > 0

    - name: Remove the expiry of old object versions in MinIO
      ansible.builtin.command:
        cmd: "{{ __minio_client }} ilm rule remove --all --force ha/{{ __minio_bucket.name }}"
      changed_when: true
      when: not __minio_has_lifecycle and __minio_lifecycle | length == 0

    - name: Write the MinIO bucket policy
      ansible.builtin.command:
        cmd: "{{ __minio_client }} admin policy create ha {{ __minio_policy_name }} /dev/stdin"
        stdin: "{{ __minio_policy | to_json }}"
      changed_when: true
      when: not __minio_has_policy

    - name: Write the MinIO bucket user (keys on stdin)
      ansible.builtin.command:
        cmd: "{{ __minio_client }} admin user add ha"
        stdin: "{{ __minio_bucket.access_key }}\n{{ __minio_bucket.secret_key }}"
      changed_when: true
      no_log: "{{ minio_no_log }}"
      when: not __minio_has_user

    - name: Attach the MinIO bucket policy to the user
      ansible.builtin.command:
        cmd: "{{ __minio_client }} admin policy attach ha {{ __minio_policy_name }} --user {{ __minio_bucket.access_key }}"
      no_log: "{{ minio_no_log }}"
      changed_when: true
      when: not __minio_has_grant

    - name: Verify that the MinIO user can list the bucket
      ansible.builtin.command:
        cmd: "{{ __minio_client }} ls {{ __minio_bucket.alias }}/{{ __minio_bucket.name }}"
      register: __minio_proof
      changed_when: false
      until: __minio_proof.rc == 0
      retries: 10
      delay: 1
