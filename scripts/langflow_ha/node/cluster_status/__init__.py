"""The status of a cluster from its nodes' reports, for the status page and `langflow-ha status`. Pure."""
