---
__site_guard_drop_ins: [patroni, langflow]
# One database node changes the site's record.
__site_guard_acts: "{{ site_guard_address == site_guard_site.databases | first }}"
