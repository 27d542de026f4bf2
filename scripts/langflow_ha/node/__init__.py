"""Code that runs on the nodes, as `langflow-ha-node PROGRAM`. `programs` lists the programs, and `archive` packs them.

`lib` and `cluster_status` are libraries, and `drills` has the drills' programs. Every other package is named after its role or command.
A deployment replaces the archive under running programs, so each imports its modules at its start.
"""
