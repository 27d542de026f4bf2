"""Programs that a playbook sends to a node each time, as one file that imports nothing of the kit.

They only observe, and must also work before the archive is installed, or beside an older one.
"""
