---
# test_addition.py adds a second tenant to the running site.
tenants:
  - {name: acme, number: 1, host: acme.lab.test, nodes: [n1, n2], requests: 300, sandbox_allow: [198.18.47.100]}
