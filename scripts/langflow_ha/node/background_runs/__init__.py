"""Closes background runs that were queued in a LangFlow process that has ended.

LangFlow 1.13 keeps its queue of background runs in memory. Executing runs have a heartbeat, and any live LangFlow fails a run whose
heartbeat stops. Queued runs have none, so they stay `queued` forever when their process ends
(langflow/services/background_execution/service.py, `sweep_orphans_on_startup`). This package closes only those runs, through LangFlow's
API.
"""
