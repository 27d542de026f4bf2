"""Declares, checks and applies patches."""
