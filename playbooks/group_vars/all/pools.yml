---
# Pools of LangFlow nodes (docs/pools.md). Member names by pool; empty on a site without pools.
__pools: >-
  {{ {'editor': groups['langflow_editor'] | default([]) | map('member_name') | list,
      'runner': groups['langflow_runner'] | default([]) | map('member_name') | list,
      'worker': groups['langflow_worker'] | default([]) | map('member_name') | list}
     | dict2items | selectattr('value') | items2dict }}
haproxy_pools: "{{ __pools }}"
overload_pools: "{{ __pools | list }}"
# A trigger's run executes in the pool that dispatches it.
langflow_dispatches_triggers: "{{ not __pools or __name in __pools.worker | default(__pools.runner) | default([]) }}"
langflow_pool: "{{ __pools | dict2items | selectattr('value', 'contains', __name) | map(attribute='key') | first | default('') }}"
# The queued runs of a lost pool go where its requests go.
langflow_takes_over_pools: >-
  {{ ['editor', 'worker'] if langflow_pool == 'runner'
     else ['runner', 'worker'] if langflow_pool == 'editor' and __runs_on_editors | bool else [] }}
