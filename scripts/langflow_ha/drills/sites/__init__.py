"""The drills of a pair of sites: switchover, site loss and failback, with their RTO and RPO."""
