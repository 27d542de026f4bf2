---
- name: Show the upgrade plan
  ansible.builtin.debug:
    msg: >-
      {{ [__upgrade_summary]
         + (__upgrade_migrations.harms | dict2items | map(attribute='key') | map('regex_replace', '^', 'prevents a rolling upgrade: ')
            | zip(__upgrade_migrations.harms.values() | map('join', ', ')) | map('join', ': ') | list)
         if __upgrade_others else [(upgrade_only_node or 'Every node') ~ ' has LangFlow ' ~ upgrade_version ~ ': nothing to do.'] }}
  run_once: true
