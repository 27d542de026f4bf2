"""The correction of etcd's errors for Patroni. molecule/longrun runs it against a real cluster."""

import pytest

from tests.support.postgresql import load

script = load("patroni")


@pytest.mark.parametrize(
    ("error", "status"),
    [
        ({"code": 2, "message": "not a primary lessor"}, 14),
        ({"grpc_code": 2, "message": "not a primary lessor"}, 14),
        ({"code": 14, "message": "etcdserver: no leader"}, 14),
        ({"code": 5, "message": "etcdserver: requested lease not found"}, 5),
        ({"grpc_code": 2, "message": "other"}, 2),
    ],
)
def test_only_an_election_makes_etcd_count_as_unavailable(error, status):
    assert script.corrected({"error": error}) == {"error": error | {"grpc_code": status}}


@pytest.mark.parametrize("answer", ["text", b"bytes", {}, {"error": "denied", "code": 7}])
def test_other_answers_are_unchanged(answer):
    assert script.corrected(answer) == answer
