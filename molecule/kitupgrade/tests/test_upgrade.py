"""The verdict that steps/upgrade_kit.yml saved."""

import json


def test_the_upgrade_failed_no_request_and_lost_no_run(lab):
    verdict = json.loads((lab / "upgrade.json").read_text("utf-8"))
    assert verdict["rc"] == 0, "\n".join(verdict["output"].splitlines()[-40:])
