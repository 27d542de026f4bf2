"""The states of a run, and every statement of the kit that changes them. See docs/runs.md.

LangFlow's `job` table is the authority. The kit's fields are in `job_metadata.langflow_ha`.

| from        | to                                      | by                                 | module  |
|-------------|-----------------------------------------|------------------------------------|---------|
|             | queued                                  | the accepting process              | queue   |
| queued      | in_progress                             | one conditional update: the claim  | queue   |
| in_progress | completed, failed, cancelled, timed_out | the holder of the claim            | queue   |
| in_progress | suspended, and back to queued           | LangFlow, for a person's input     | queue   |
| in_progress | lost (failed, worker_lost), or queued   | langflow-ha-runs                   | lost    |
| lost        | queued                                  | an operator                        | lost    |
| in_progress | failed, for exceeding a limit           | the supervisor, through a worker   | flows   |
| queued      | cancelled                               | an operator                        | flows   |
| unfinished  | lost                                    | a restore                          | restore |

`schema` copies the small fields of unfinished jobs into a table of the kit, so that neither a claim nor a heartbeat
reads a request. `accepted` keeps each waiting run's flow. `reencrypt` changes the stored requests in a key rotation.
"""

WEBHOOK_REQUEST = "langflow_ha_webhook"
"""The kind of checkpoint that holds a webhook's request."""
