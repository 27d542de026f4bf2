"""When certificates are renewed, and the timer that renews them."""

from __future__ import annotations

import pytest
import yaml
from langflow_ha import ROOT

from tests.support import postgresql
from tests.support.schedule import rendered, settings, words


@pytest.mark.parametrize(("given", "days"), [({}, "198"), ({"tls_validity_days": 30}, "15")])
def test_certificates_are_renewed_at_half_their_life(given: dict[str, int], days: str) -> None:
    assert postgresql.rendered("tls", "{{ tls_renew_before_days }}", **given) == days


def test_the_timer_runs_the_renewal_playbook() -> None:
    wiring = yaml.safe_load((ROOT / "playbooks/group_vars/all/operations.yml").read_text())
    playbook = wiring["certificate_schedule_playbook"].replace(
        "{{ playbook_dir }}", "/kit/playbooks"
    )
    values = {
        "certificate_schedule_site": "mysite",
        "certificate_schedule_inventory": "/kit/inventories/mysite",
        "certificate_schedule_command": "/usr/bin/ansible-playbook",
        "certificate_schedule_playbook": playbook,
    }
    service, timer = (
        settings(rendered("certificate_schedule", kind, values)) for kind in ("service", "timer")
    )
    assert words(service["ExecStart"]) == [
        "/usr/bin/ansible-playbook",
        *("-i", "/kit/inventories/mysite", "/kit/playbooks/renew_certificates.yml"),
    ]
    assert timer["OnCalendar"] == "Tue 10:00"
