"""An ordinary user's document and a shared project outlast the loss of the VIP's owner. Screenshots are in .lab/logs."""

import lab_knowledge
import lab_sharing
from lab_fixtures import until
from langflow_ha.dev.lab import service

BALANCERS = {"n2", "n3"}


def test_the_same_users_have_a_document_and_a_project_after_a_power_loss(lab, site, on):
    def owners(names):
        return [name for name in names if on(name, f"ip -o address show to {lab.vip}").strip()]

    lab_knowledge.main()
    document = lab_knowledge.saved(lab.directory)
    pictures, shared = lab.directory.parent / "logs", lab_sharing.share(site, document)
    (lost,) = owners(BALANCERS)
    service.power_off([lab.node(lost)])
    until(lambda: owners(BALANCERS - {lost}), "the other node has the VIP")
    lab_knowledge.check_answer(site.url, document, pictures)
    for check in (lab_sharing.check_member, lab_sharing.check_outsider):
        check(site.url, document, shared, pictures)
