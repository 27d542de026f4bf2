"""Benchmarks: speed targets, measured through the virtual IP."""
