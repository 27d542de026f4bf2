---
# Extends the lab's inventory: the last database node, which has PostgreSQL's programs, also hosts an old instance.
all:
  vars:
    adopt_source_directory: /srv/langflow-old
    adopt_source_url: postgresql://reader@127.0.0.1:7901/postgres
    adopt_source_stop: [systemctl, stop, langflow-old]
    adopt_source_start: [systemctl, start, langflow-old]
  children:
    adopt_source:
      hosts:
        old:
          ansible_host: "{{ hostvars[groups['postgresql'] | last].ansible_host }}"
