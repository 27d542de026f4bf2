---
# The agent reports its weight as a percentage of a full share. Every other node has a full share.
__canary_weight: >-
  {{ [1, (100 * (canary_share | float) * (canary_nodes | length - 1) / (100 - (canary_share | float))) | round | int] | max }}
__canary_equal: "{{ (100 / ([canary_nodes | length, 1] | max)) | round(1) }}"
__canary_verdicts: {"0": promote, "1": abort, "2": not compared, "3": undecided}
__canary_lines: >-
  {{ [__canary_compared.stderr | trim] if __canary_compared.rc == 2 else (__canary_compared.stdout | from_json).lines }}
__canary_verdict: "{{ __canary_verdicts[__canary_compared.rc | default('') | string] | default('not compared') }}"
