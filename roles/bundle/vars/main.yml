---
__bundle_argv: >-
  {{ [bundle_command, 'bundle', 'archive', '--key', bundle_key]
     + (bundle_systems | map('regex_replace', '^', '--os=') | list)
     + (bundle_controller_systems | map('regex_replace', '^', '--controller-os=') | list)
     + (bundle_components | map('regex_replace', '^', '--component=') | list)
     + (bundle_langflow_versions | map('regex_replace', '^', '--version=') | list)
     + (bundle_packages | map('regex_replace', '^', '--package=') | list)
     + (bundle_debs | map('regex_replace', '^', '--deb=') | list)
     + (['--inventory', bundle_inventory] if bundle_inventory else [])
     + (['--output', bundle_output] if bundle_output else [])
     + (['--again'] if bundle_again else []) }}
