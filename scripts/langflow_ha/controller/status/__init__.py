"""Cluster status: the report of every node, and whether the cluster can fail over now."""
