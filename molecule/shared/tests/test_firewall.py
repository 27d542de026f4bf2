"""The firewall under real systemd. tests/roles/firewall covers the other cases."""

from __future__ import annotations

from typing import Any

testinfra_hosts = ["ansible://cluster"]

RULES = "nft --stateless list table inet langflow_ha"
WANTED = "/etc/langflow-ha/firewall-wanted.nft"


def test_unconfirmed_rules_give_way_to_the_previous_ones(host: Any) -> None:
    before = host.check_output(RULES)
    host.check_output(f'sed -i \'s/"dropped"/"on trial"/\' {WANTED}')
    try:
        host.check_output("langflow-ha-firewall try 1")
        undone = f"[ ! -e /run/langflow-ha-firewall-trial.nft ] && {RULES} | grep -q dropped"
        host.check_output("timeout 120 sh -c %s", f"until {undone}; do sleep 0.2; done")
        assert host.run("langflow-ha-firewall confirm").rc == 1
    finally:
        host.check_output(f'sed -i \'s/"on trial"/"dropped"/\' {WANTED}')
    assert host.check_output(RULES) == before
    assert host.run("langflow-ha-firewall current").rc == 0
    assert host.service("langflow-ha-firewall").is_enabled


def test_the_rules_outlast_a_stop_of_the_unit(host: Any) -> None:
    host.check_output("systemctl stop langflow-ha-firewall")
    rules = host.run(RULES).stdout
    host.check_output("systemctl start langflow-ha-firewall")
    assert "policy drop" in rules
