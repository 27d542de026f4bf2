---
tenants:
  - {name: acme, number: 1, host: acme.lab.test, nodes: [n1, n2], requests: 300}
  - {name: beta, number: 2, host: beta.lab.test, nodes: [n2, n3]}
