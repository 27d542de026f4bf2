"""Test the shared directory."""
