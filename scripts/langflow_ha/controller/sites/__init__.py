"""`langflow-ha sites`: switchover, failover and rejoin of two sites."""
