---
# Pools that do not partition the LangFlow nodes, or cannot tolerate the loss of a node.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: a host in two pools
  groups:
    langflow_editor: [n1, n2]
    langflow_runner: [n2, n3]
  expect:
    - message: 'group langflow_runner = n2: n2 is in langflow_editor, langflow_runner, but a node runs one LangFlow,
        which can serve only one pool'
      fix: keep n2 in one of these groups

- name: a pool with one member in production
  groups:
    langflow_editor: [n1]
    langflow_runner: [n2, n3]
  expect:
    - message: 'group langflow_editor = n1: a pool with one member is empty during each restart, upgrade or failure'
      fix: put a second host into langflow_editor, or set site_environment to test

- name: a node in no pool, and no editors
  groups:
    langflow_runner: [n2, n3]
  expect:
    - message: 'group langflow = n1: the site has pools, and n1 is in none, so it would get no requests'
      fix: add n1 to one of langflow_editor, langflow_runner, langflow_worker
    - message: 'group langflow_editor = empty: a site with pools needs editors and runners'
      fix: put two hosts into langflow_editor, or use no pools

- name: a member that runs no LangFlow, on a test site with a standby LangFlow
  groups:
    langflow: [n1, n2]
    langflow_editor: [n1]
    langflow_runner: [n2, n3]
  set:
    site_environment: test
    langflow_ha_mode: active_standby
  expect:
    - message: 'group langflow_runner = n3: n3 is in langflow_runner but not in langflow, so it would run no LangFlow'
      fix: add n3 to the group langflow
    - message: 'langflow_ha_mode = active_standby: sends all requests to one LangFlow, and pools need several at once'
      fix: set it to active_active, or use no pools
