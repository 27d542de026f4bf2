"""Contain a careless flow. See docs/containment.md.

Nothing inside a process can end native code that holds the interpreter, so gunicorn's master watches from outside.

- In the master, `supervisor` gathers and acts, and `ledger`, `staffing` and `bystanders` decide. It uses no database
  and no thread.
- In a worker, `notes` says which run each thread executes, and `holdings` who waits for it. `member` follows the
  worker's role, `relay` hands requests to other workers, and `builds` ends those of a dead one. `feeds` and `metrics` make several workers look like one.
- `board` and `bulletin` carry the messages between the two.
"""
