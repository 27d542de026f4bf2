"""The correction of etcd's errors for Patroni. molecule/longrun runs it against a real cluster."""

import pytest

from tests.support.postgresql import load

script = load("patroni/start")


@pytest.mark.parametrize(
    ("error", "status"),
    [
        ({"code": 2, "message": "not a primary lessor"}, 14),
        ({"grpc_code": 2, "message": "not a primary lessor"}, 14),
        ({"code": 14, "message": "etcdserver: no leader"}, 14),
        ({"code": 5, "message": "etcdserver: requested lease not found"}, 5),
        ({"code": 2, "message": "malformed header: missing HTTP content-type"}, 14),
        ({"code": 13, "message": "server closed the stream without sending trailers"}, 14),
        ({"code": 1, "message": "grpc: the client connection is closing"}, 14),
        ({"grpc_code": 7, "message": "etcdserver: permission denied"}, 7),
    ],
)
def test_an_election_or_a_shutdown_counts_as_unavailable_but_a_refusal_does_not(error, status):
    expected = error | {"code": status, "grpc_code": status}
    assert script.corrected({"error": error}) == {"error": expected}


@pytest.mark.parametrize("answer", ["text", b"bytes", {}, {"error": "denied", "code": 7}])
def test_other_answers_are_unchanged(answer):
    assert script.corrected(answer) == answer
