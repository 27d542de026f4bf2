"""Repair Alertmanager's files."""
