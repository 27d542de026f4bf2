"""Measure the CPU and memory use of the kit's daemons: `langflow-ha cost`."""
