"""The run queue that all LangFlow processes share: the `job` table. See docs/runs.md.

A queued run belongs to no process. A process with a free slot claims one by a conditional update, and holds it by
heartbeats. Only the daemon langflow-ha-runs takes a claim away.
"""
