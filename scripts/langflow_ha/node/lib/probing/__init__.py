"""Probes of services and peers, and the evidence that a host is dead."""
