"""Ports for local daemons."""

from langflow_ha.dev.local_haproxy import free_port


def test_a_free_port_is_not_given_out_twice():
    assert len({free_port() for _ in range(1000)}) == 1000
