"""Repair Grafana's database."""
