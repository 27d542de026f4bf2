"""Rebuild a damaged etcd member."""
