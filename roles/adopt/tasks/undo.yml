---
- name: Confirm the rollback of the adoption
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: adopt_yes
    confirm_question: >-
      The site {{ adopt_site }} gets back what it had before the adoption; what is there now is kept in the database
      {{ adopt_undone_database }}. LangFlow stops for a minute.
