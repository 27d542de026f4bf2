#!/usr/bin/python3 -Iu
"""The entry point of the nodes' archive, which is a part of this directory. In a checkout: `python scripts PROGRAM`."""

from langflow_ha.node.programs import main

main()
