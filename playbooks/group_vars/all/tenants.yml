---
# Tenants (docs/tenants.md). `secrets` of each holds the names of its vault variables, so that a loop over tenants shows no secret.
__tenants: "{{ tenants | default([]) | resolve_tenants(groups['langflow'] | default([])) }}"
__tenants_here: "{{ __tenants | selectattr('nodes', 'contains', __name) | list }}"
