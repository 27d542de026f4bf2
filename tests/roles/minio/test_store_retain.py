"""The renewal of the retention fails for the errors that the client's exit code misses, and only for those."""

import pytest
from langflow_ha.node.minio import store_retain as retain


@pytest.mark.parametrize(("error", "code"), [("MethodNotAllowed", 0), ("SlowDownWrite", 1)])
def test_every_bucket_with_files_is_renewed(monkeypatch, error, code):
    renewed = []

    def client(verb, *words):
        if verb == "retention":
            renewed.append(words[-2:])
        if words[-1] == "ha/first":
            yield {"status": "failure", "error": {"Code": error}}
        if words[-1] != "ha/empty":
            yield {"status": "success", "error": None}

    monkeypatch.setattr(retain, "client", client)
    assert retain.main("30", "first", "empty", "last") == code
    assert renewed == [("30d", "ha/first"), ("30d", "ha/last")]
