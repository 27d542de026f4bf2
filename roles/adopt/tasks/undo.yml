---
- name: Confirm the rollback of the adoption
  ansible.builtin.import_tasks: ask.yml
  vars:
    __adopt_question: >-
      The site {{ adopt_site }} gets back what it had before the adoption; what is there now is kept in the database
      {{ adopt_undone_database }}. LangFlow stops for a minute.
