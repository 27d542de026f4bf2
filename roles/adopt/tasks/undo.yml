---
- name: Confirm the rollback of the adoption
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: adopt_yes
    confirm_question: >-
      The site {{ adopt_site }} will return to its database from before the adoption. The current data is kept in the database
      {{ adopt_undone_database }}. LangFlow stops for a minute.
