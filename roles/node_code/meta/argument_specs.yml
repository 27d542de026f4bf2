---
argument_specs:
  main:
    short_description: Installs the kit's programs on a node
    options: {}
  retire:
    short_description: Removes the programs of an earlier release that nothing runs any more
    options: {}
