---
# Secrets.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: no vault at all
  unset:
    - secret_postgresql_superuser_password
    - secret_postgresql_replication_password
    - secret_postgresql_rewind_password
    - secret_patroni_rest_password
    - secret_langflow_database_password
    - secret_valkey_password
    - secret_minio_root_password
    - secret_object_store_access_key
    - secret_object_store_secret_key
    - secret_langflow_secret_key
    - secret_langflow_cache_signing_key
    - secret_langflow_superuser_password
    - secret_haproxy_stats_password
    - secret_status_page_password
    - secret_monitoring_password
    - secret_backup_passphrase
    - secret_backup_access_key
    - secret_backup_secret_key
    - secret_tls_ca_key
  expect:
    - message: 'secret_*: none of the 19 secrets is set; the inventory has no vault yet'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory>; it makes them all'

- name: one secret missing
  unset:
    - secret_valkey_password
  expect:
    - message: 'secret_valkey_password: is not set'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory>; it adds the missing secrets'

- name: empty secret
  set:
    secret_valkey_password: ''
  expect:
    - message: 'secret_valkey_password: is not set'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory>; it adds the missing secrets'

- name: placeholder secret
  set:
    secret_valkey_password: CHANGE_ME
  expect:
    - message: 'secret_valkey_password = CHANGE_ME: the value is still the placeholder'
      fix: fill it in; the comment beside it explains the value

- name: short secret
  set:
    secret_valkey_password: aB3$xY9
  expect:
    - message: 'secret_valkey_password = (7 characters): has fewer than 16 characters'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory> --rotate secret_valkey_password'

- name: default-like secret
  set:
    secret_minio_root_password: minioadmin2026!xy
  expect:
    - message: 'secret_minio_root_password = (17 characters): is based on "minioadmin", which is easy to guess'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory> --rotate secret_minio_root_password'

- name: secret of one letter
  set:
    secret_haproxy_stats_password: aaaaaaaaaaaaaaaaaaaaaaaa
  expect:
    - message: 'secret_haproxy_stats_password = (24 characters): uses fewer than 6 different characters'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory> --rotate secret_haproxy_stats_password'

- name: two equal secrets
  set:
    secret_valkey_password: m7Kq2Zt9Lw4Xc8Vb
    secret_patroni_rest_password: m7Kq2Zt9Lw4Xc8Vb
  expect:
    - message: 'secret_valkey_password = (16 characters): has the same value as secret_patroni_rest_password'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory> --rotate secret_valkey_password'

- name: invalid Fernet key
  set:
    secret_langflow_secret_key: m7Kq2Zt9Lw4Xc8Vb1Jh5Ng3Rd6Fs0Pa
  expect:
    - message: 'secret_langflow_secret_key = (31 characters): is not a Fernet key (32 bytes in URL-safe base64,
        44 characters)'
      fix: 'copy the key of the old installation unchanged, or for a new site run: langflow-ha secrets init --inventory
        <directory of this inventory> --rotate secret_langflow_secret_key'

- name: secret that YAML read as a number
  set:
    secret_valkey_password: 83761029475610293847
  expect:
    - message: 'secret_valkey_password: is of type int, so YAML has altered the value'
      fix: put the value in quotes

- name: a new key of LangFlow that the database does not have yet
  set:
    secret_langflow_secret_key_former: m7Kq2Zt9Lw4Xc8Vb1Jh5Ng3Rd6Fs0PaTy2Ue5Io8Pq0=
  expect:
    - message: 'secret_langflow_secret_key_former = (44 characters): a rotation of LangFlow''s secret key has not
        finished'
      fix: run playbooks/rotate_langflow_key.yml first; it finishes the rotation and removes this value
