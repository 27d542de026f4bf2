"""Configuration of the two sites north and south, for the tests of the site guard."""

from langflow_ha.node.site_guard.config import Cluster, Config, Limits, Tls

LIMITS = Limits(
    lease=30, silence=60, automatic_loss=30, switchover_database_lag=15, switchover_files_lag=600
)
CLUSTERS = {
    "north": Cluster("north", ("198.18.0.11",), ("198.18.0.11", "198.18.0.12"), ("a1", "a2")),
    "south": Cluster("south", ("198.18.0.21",), ("198.18.0.21", "198.18.0.22"), ("b1", "b2")),
}


def other(site):
    return "south" if site == "north" else "north"


def config(site, index=0):
    own = CLUSTERS[site]
    return Config(
        node=own.langflows[index],
        address=own.databases[index],
        site=own,
        peer=CLUSTERS[other(site)],
        witness=("198.18.0.30",),
        first_writer="north",
        tls=Tls("ca", "certificate", "key"),
        limits=LIMITS,
        data_directory="/nonexistent",
        bin_directory="/nonexistent",
        metrics_file="/nonexistent",
    )
