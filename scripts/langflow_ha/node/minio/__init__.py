"""Repair and maintain the object store."""
