---
# Variables shared by this scenario's steps, in addition to ../../shared/vars/operator.yml.
version_file: "{{ inventory }}/group_vars/all/version.yml"
