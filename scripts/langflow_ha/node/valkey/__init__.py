"""Repair Valkey's files."""
