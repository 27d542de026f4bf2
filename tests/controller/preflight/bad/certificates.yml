---
# Certificates. The files under /pki are made by the test.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: certificate without key
  set:
    edge_certificate_file: /pki/good.crt
  expect:
    - message: 'edge_private_key_file: is empty, and edge_certificate_file contains no private key'
      fix: name the file with the certificate's key

- name: key without certificate
  set:
    edge_private_key_file: /pki/good.key
  expect:
    - message: 'edge_certificate_file: is empty although edge_private_key_file is set'
      fix: set both or neither

- name: files missing
  set:
    edge_certificate_file: /pki/gone.crt
    edge_private_key_file: /pki/gone.key
  expect:
    - message: 'edge_certificate_file = /pki/gone.crt: there is no such file on the controller'
      fix: correct the path; start it with "/"
    - message: 'edge_private_key_file = /pki/gone.key: there is no such file on the controller'
      fix: correct the path; start it with "/"

- name: expired
  set:
    edge_certificate_file: /pki/expired.crt
    edge_private_key_file: /pki/good.key
  expect:
    - message: 'edge_certificate_file = /pki/expired.crt: expired on 2026-10-22'
      fix: renew it, and put the site's own certificate first in the file

- name: not yet valid
  set:
    edge_certificate_file: /pki/future.crt
    edge_private_key_file: /pki/good.key
  expect:
    - message: 'edge_certificate_file = /pki/future.crt: is valid only from 2026-11-30'
      fix: renew it, and put the site's own certificate first in the file

- name: another certificate's key
  set:
    edge_certificate_file: /pki/good.crt
    edge_private_key_file: /pki/other.key
  expect:
    - message: 'edge_private_key_file = /pki/other.key: is not the key of the first certificate in edge_certificate_file'
      fix: use the key that the certificate was requested with; the site's own certificate comes first in its file

- name: key with passphrase
  set:
    edge_certificate_file: /pki/good.crt
    edge_private_key_file: /pki/locked.key
  expect:
    - message: 'edge_private_key_file = /pki/locked.key: is an encrypted key, and edge_certificate_password is not set'
      fix: put the file's password into the vault as edge_certificate_password, in quotes

- name: issued for another name
  set:
    edge_certificate_file: /pki/other-name.crt
    edge_private_key_file: /pki/good.key
  expect:
    - message: 'edge_certificate_file = /pki/other-name.crt: is not valid for the public name langflow.example.org,
        so browsers would reject it'
      fix: have langflow.example.org added to its subject alternative names, or correct vip_fqdn

- name: not PEM
  set:
    edge_certificate_file: /pki/garbage
    edge_private_key_file: /pki/garbage
  expect:
    - message: 'edge_private_key_file = /pki/garbage: contains no private key in PEM, DER or PFX format'
      fix: name the file with the certificate's key
    - message: 'edge_certificate_file = /pki/garbage: contains no certificate in PEM, DER, P7B or PFX format'
      fix: name the file that your CA issued

- name: extra authorities missing, not PEM, expired
  set:
    extra_ca_certificates:
      - /pki/gone.pem
      - /pki/garbage
      - /pki/expired.crt
  expect:
    - message: 'extra_ca_certificates = /pki/gone.pem: there is no such file on the controller'
      fix: correct the file or its path; start the path with "{{ inventory_dir }}/" or "/"
    - message: 'extra_ca_certificates = /pki/garbage: contains no certificate in PEM, DER or P7B format'
      fix: correct the file or its path; start the path with "{{ inventory_dir }}/" or "/"
    - message: 'extra_ca_certificates = /pki/expired.crt: expired on 2026-10-22 (CN=edge)'
      fix: correct the file or its path; start the path with "{{ inventory_dir }}/" or "/"

- name: own CA is no certificate
  set:
    tls_ca_certificate: MIIB
  expect:
    - message: 'tls_ca_certificate: is not a certificate in PEM form'
      fix: remove group_vars/all/tls_ca.yml and run langflow-ha secrets init again

- name: own CA's key is another one
  set_file:
    secret_tls_ca_key: /pki/other.key
  expect:
    - message: 'tls_ca_certificate: does not belong to secret_tls_ca_key, so no node would trust what that key signs'
      fix: run langflow-ha secrets init; it makes a certificate for the key in the vault

- name: own CA never made
  unset:
    - tls_ca_certificate
  expect:
    - message: 'tls_ca_certificate: is not set and has no default'
      fix: 'run: langflow-ha secrets init --inventory <directory of this inventory>'
