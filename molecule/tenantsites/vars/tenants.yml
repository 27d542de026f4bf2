---
# The machine that runs the tests and the model server has the first address of the lab's network.
tenants:
  - {name: acme, number: 1, host: acme.lab.test, sandbox_allow: ["198.18.49.1:11480"]}
