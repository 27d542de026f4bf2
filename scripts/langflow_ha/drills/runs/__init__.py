"""Long runs of an ordinary user, whose starts and ends are witnessed outside the cluster."""
