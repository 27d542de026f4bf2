"""The node's side of `langflow-ha canary`."""
