"""`langflow-ha runs`: the runs that were lost while they executed."""
