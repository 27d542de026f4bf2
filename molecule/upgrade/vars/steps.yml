---
# What every step of this scenario says, besides ../../shared/vars/operator.yml.
version_file: "{{ inventory }}/group_vars/all/version.yml"
