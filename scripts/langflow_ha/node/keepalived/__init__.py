"""Test, release and hand over the VIP."""
