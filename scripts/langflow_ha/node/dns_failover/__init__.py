"""Publish the healthy sites in DNS."""
