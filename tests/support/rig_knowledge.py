"""What the feature tests share to fill and read knowledge bases."""

from langflow_ha.dev.rig.flows import EMBEDDINGS
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_running import unique

BASES = "/api/v1/knowledge_bases"
LINES = [
    "The canteen opens at noon.",
    "The spare key hangs behind the blue door.",
    "Parking is free on Sundays.",
]
HANDBOOK = {"files": ("handbook.txt", "\n".join(LINES).encode())}
BY_LINE = {"chunk_size": 100, "chunk_overlap": 0, "separator": "\n"}


def create(user, name=None):
    (model,) = EMBEDDINGS
    request = {"embedding_provider": model["provider"], "embedding_model": model["name"]}
    request |= {"name": name or unique("handbook"), "model_selection": model}
    return user.call("POST", BASES, json=request)["dir_name"]


def upload(user, base, files=HANDBOOK, via=None, **form):
    path = f"{BASES}/{base}/ingest"
    return user.call("POST", path, files=files, data=form, via=via)["id"]


def ingested(rig, job):
    """An ingestion's job has its own ID as its flow's."""
    return rig.outcomes(job) == ["completed"]


def last_run(user, base):
    def ended():
        runs = user.call("GET", f"{BASES}/{base}/runs")["runs"]
        return runs and runs[0]["finished_at"] and runs[0]

    return wait_for(ended, "the end of the ingestion")


def chunks(user, base, **filters):
    found = user.call("GET", f"{BASES}/{base}/chunks", params=filters)["chunks"]
    return sorted(chunk["content"] for chunk in found)
