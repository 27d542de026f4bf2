---
# Required, with no default: bundle_command.

# An empty value fails with instructions for creating a key.
bundle_key: ""
bundle_systems: [debian13]
bundle_controller_systems: [debian13]
bundle_components: []
bundle_langflow_versions: []
bundle_inventory: ""
bundle_packages: []
bundle_debs: []
bundle_output: ""
bundle_again: false
