"""Long runs of an ordinary user, whose starts and ends are counted outside the cluster."""
