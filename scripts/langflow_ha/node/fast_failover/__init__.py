"""Revokes the etcd lease of a PostgreSQL leader whose host is dead. Standard library only.

Only Patroni decides which node is primary. See docs/fast-failover.md.
"""
