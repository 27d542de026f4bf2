"""Contain a careless flow. See docs/containment.md.

Nothing inside a process can end native code that holds the interpreter, so gunicorn's master watches from outside. It
alone replaces or kills a worker; the health agent restarts only the whole unit.

- In the master, `supervisor` gathers and acts, and `accounting`, `staffing` and `bystanders` decide. It uses no database
  and no thread.
- In a worker, `tracking` says which run each thread executes, and `in_flight` who waits for it. `worker` follows its
  role, `relay` hands requests to other workers, `incidents` stores the master's findings, and `builds` ends those of a
  dead worker. `feeds` and `metrics` make several workers look like one.
- `scoreboard` and `status_file` carry the messages between the two.
"""
