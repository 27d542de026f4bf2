"""Repairs around Patroni, each in a process of its own."""
