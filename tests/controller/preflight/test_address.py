"""The cluster address of a node that the inventory gives by name."""

import pytest
from langflow_ha.controller.preflight.address import AmbiguousError, candidates, choose

A, B, VIP = "198.18.10.11", "198.19.0.11", "198.18.10.100"


def interface(*addresses: str, scope: str = "global", state: str = "UP") -> dict[str, object]:
    found = [{"family": "inet", "scope": scope, "local": address} for address in addresses]
    return {"operstate": state, "addr_info": found}


def test_loopback_vip_and_links_that_are_down_do_not_count() -> None:
    seen = [interface("127.0.0.1", scope="host"), interface(A, VIP), interface(B, state="DOWN")]
    assert candidates(seen, [VIP]) == [A]


@pytest.mark.parametrize(
    ("own", "recorded", "resolved", "chosen"),
    [
        pytest.param([A], "", ["192.0.2.1"], A, id="behind NAT"),
        pytest.param([A, B], "", [B], B, id="the name decides"),
        pytest.param([A, B], A, [B], A, id="a change in DNS moves no member"),
        pytest.param([B], A, [], B, id="a new machine with the old name"),
    ],
)
def test_the_sole_recorded_or_resolved_address_is_chosen(own, recorded, resolved, chosen) -> None:
    assert choose("lf1", own, recorded, resolved) == chosen


@pytest.mark.parametrize(("own", "resolved"), [([], []), ([A, B], []), ([A, B], [A, B])])
def test_an_ambiguous_address_is_rejected(own, resolved) -> None:
    with pytest.raises(AmbiguousError, match="Set cluster_address of lf1"):
        choose("lf1", own, "", resolved)
