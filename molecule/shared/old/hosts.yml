---
# Extends the lab's inventory: the last LangFlow node also hosts an old instance.
all:
  vars:
    adopt_source_directory: /srv/langflow-old
    adopt_source_stop: [systemctl, stop, langflow-old]
    adopt_source_start: [systemctl, start, langflow-old]
  children:
    adopt_source:
      hosts:
        old:
          ansible_host: "{{ hostvars[groups['langflow'] | last].ansible_host }}"
