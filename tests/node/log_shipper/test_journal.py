"""When a batch of journal lines is sent."""

from __future__ import annotations

import time

import pytest
from langflow_ha.node.log_shipper.journal import Journal


@pytest.mark.parametrize(("priority", "hurries"), [(4, True), (5, False)])
def test_a_warning_is_sent_without_waiting_for_a_full_batch(priority: int, hurries: bool) -> None:
    journal = Journal(["sh", "-c", f'echo \'{{"PRIORITY":"{priority}"}}\'; exec sleep 30'])
    began = time.monotonic()
    try:
        assert len(journal.batch(100, 10_000, gather=4.0, timeout=10.0)) == 1
    finally:
        journal.close()
    assert (time.monotonic() - began < 4.0) is hurries
