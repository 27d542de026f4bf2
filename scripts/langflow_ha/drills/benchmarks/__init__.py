"""Throughput measurements that inject no fault."""
