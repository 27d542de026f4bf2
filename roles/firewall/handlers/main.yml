---
# tasks/apply.yml loads changed rules, because a handler could not set up their automatic rollback in time.
