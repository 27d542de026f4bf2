"""Drills: inject one fault, observe it from clients and nodes, and compare the result with a budget."""
