"""Code that runs on the nodes, from one zip archive and with the standard library alone.

`runtime`, `probing` and `cluster_status` are libraries. Every other package is the program of the role of that name.
The role health_agent packs the archive and adds the `python3 -m` entry points.
"""
