---
# meta/argument_specs.yml describes these variables and lists the required ones.
site_change_action: ""
site_change_confirmed: ""
