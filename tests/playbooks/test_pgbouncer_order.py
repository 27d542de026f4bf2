"""site.yml starts PgBouncer before LangFlow uses it, and retires it only after a whole run."""

from __future__ import annotations

import pytest

from tests.support.site_playbook import Leaving

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]


def test_pgbouncer_is_deployed_before_its_clients_and_removed_after_them(tmp_path, facts):
    site = Leaving(tmp_path, facts)
    site.make()

    def calls(*options):
        (site.path / "log").write_text("")
        out = site.run("site.yml", *options)
        assert site.code == 0, out
        return site.calls("n1")

    on = calls("--extra-vars=pgbouncer_enabled=true")
    assert on.index("postgresql main") < on.index("pgbouncer main") < on.index("langflow main")
    assert "pgbouncer retire" not in on

    marked = '--extra-vars={"ansible_local": {"langflow_ha_pgbouncer": {}}}'
    assert "pgbouncer retire" not in calls(marked, "--limit=n1,localhost")
    off = calls(marked)
    assert "pgbouncer main" not in off
    closing = ["backend_proxy main", "langflow retire", "postgresql main", "firewall main"]
    assert off[: off.index("pgbouncer retire")][-4:] == closing
