"""Release and hand over the VIP."""
