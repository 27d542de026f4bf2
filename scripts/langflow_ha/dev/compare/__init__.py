"""Compare the kit with a typical tutorial setup, using the same faults on the same nodes."""
