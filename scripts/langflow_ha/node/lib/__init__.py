"""Runtime shared by the kit's programs on the nodes: configuration, main loop, journal and HTTP endpoints.

It needs only the standard library, except for psycopg2 in `database`, and contains no logic specific to one daemon.
The health agent uses `prometheus` and `strict`. prometheus_client and msgspec would add 3 MiB to it, and Debian 12 has no msgspec.
"""
