"""The document that ../drills.yml uploaded before its failovers. Screenshots are in .lab/logs."""

import lab_knowledge
import pytest
from lab_user import lab_name
from langflow_ha.controller.models import lab_servers
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab import service


@pytest.mark.parametrize("check", [lab_knowledge.check_answer, lab_knowledge.check_privacy])
def test_only_its_owner_has_the_document_after_the_failover(check):
    lab = service.load(lab_name())
    lab_servers.start_scripted(lab.directory, lab.gateway)
    document = lab_knowledge.saved(lab.directory)
    check(load_site(lab=lab_name()).url, document, lab.directory.parent / "logs")
