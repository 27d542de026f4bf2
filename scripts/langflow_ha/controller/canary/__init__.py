"""`langflow-ha canary`: compare a node that runs another version with the other nodes."""
