"""NVIDIA GPU metrics from `nvidia-smi`, written to a textfile for the node exporter.

Standard library only. `cards` parses, `smi` runs the command, and `daemon` is the loop.
"""
