"""The demo: a cluster in containers, a flow run through the VIP, and a measured failover."""
