"""Knowledge bases, as the Knowledge page and flows use them."""

import json

import pytest

from tests.support.rig_knowledge import (
    BASES,
    BY_LINE,
    HANDBOOK,
    LINES,
    chunks,
    create,
    ingested,
    last_run,
    upload,
)
from tests.support.rig_running import ask, prompts, unique

STORAGE = "/api/v1/knowledge-base-storage"


def names(user):
    return {base["dir_name"] for base in user.call("GET", BASES)}


@pytest.fixture
def handbook(rig, alice, model):
    base = create(alice)
    assert ingested(rig, upload(alice, base, metadata=json.dumps({"team": "office"})))
    return base


def test_an_upload_is_stored_and_listed(rig, alice, handbook):
    for node in rig.nodes:
        (listed,) = (b for b in alice.call("GET", BASES, via=node) if b["dir_name"] == handbook)
        assert (listed["status"], listed["chunks"], listed["words"]) == ("ready", 1, 18)
    assert alice.call("GET", f"{BASES}/{handbook}")["backend_type"] == "postgres"
    assert chunks(alice, handbook, search="BLUE door", meta_team="office") == ["\n".join(LINES)]
    assert chunks(alice, handbook, search="red door") == []
    assert alice.call("GET", f"{BASES}/{handbook}/metadata/keys")["keys"] == {"team": ["office"]}
    run = alice.call("GET", f"{BASES}/{handbook}/runs/{last_run(alice, handbook)['id']}")
    items = [(item["display_name"], item["status"]) for item in run["items"]]
    assert (run["status"], items) == ("succeeded", [("handbook.txt", "succeeded")])


def test_document_qa_sends_the_upload_to_the_model(rig, alice, model, handbook):
    flow = alice.starter("Document Q&A", knowledge_base=handbook)
    for _ in rig.nodes:
        model.requests.clear()
        assert ask(alice, flow, "Where is the key?", session_id=unique("chat"))
        (prompt,) = prompts(model)
        assert LINES[1] in prompt


def test_a_search_finds_the_closest_of_several_documents(rig, alice, model):
    base = create(alice)
    files = [("files", (f"{number}.txt", line.encode())) for number, line in enumerate(LINES)]
    assert ingested(rig, upload(alice, base, files))
    flow = alice.starter("Knowledge Retrieval", knowledge_base=base, top_k=1)
    for question, line in (("spare key", LINES[1]), ("free parking", LINES[2])):
        answer = ask(alice, flow, question)
        assert [each for each in LINES if each in answer] == [line]


def test_the_preview_shows_the_chunks_that_an_upload_stores(rig, alice, model):
    files = {"files": ("long.txt", "\n".join(line * 2 for line in LINES).encode())}
    (shown,) = alice.call("POST", f"{BASES}/preview-chunks", files=files, data=BY_LINE)["files"]
    base = create(alice)
    assert ingested(rig, upload(alice, base, files, **BY_LINE))
    previewed = sorted(chunk["content"] for chunk in shown["preview_chunks"])
    assert previewed == chunks(alice, base) == sorted(line * 2 for line in LINES)


def test_another_user_neither_sees_nor_changes_a_knowledge_base(alice, bob, handbook):
    path, run = f"{BASES}/{handbook}", last_run(alice, handbook)["id"]
    assert handbook not in names(bob)
    for rest in ("", "/chunks", "/metadata/keys", "/runs", f"/runs/{run}"):
        assert bob.send("GET", path + rest).status_code == 404
    assert bob.send("POST", f"{path}/ingest", files=HANDBOOK).status_code == 404
    assert bob.send("POST", f"{path}/cancel").status_code == 404
    assert bob.send("DELETE", path).status_code == 404
    assert bob.send("DELETE", BASES, json={"kb_names": [handbook]}).status_code == 404
    answer = bob.run(bob.starter("Knowledge Retrieval", knowledge_base=handbook), "spare key")
    assert (answer.is_success, LINES[1] in answer.text) == (False, False)
    assert len(chunks(alice, handbook)) == 1


@pytest.mark.patch(name="whole_uploads")
def test_a_cancelled_upload_leaves_nothing_and_keeps_earlier_ones(
    rig, alice, model, handbook, n1, n2
):
    model.requests.clear()
    model.close()
    upload(alice, handbook, {"files": ("wrong.txt", b"The wrong file.")}, via=n1)
    model.reached()
    alice.call("POST", f"{BASES}/{handbook}/cancel", via=n2)
    model.open()
    run = last_run(alice, handbook)
    assert (chunks(alice, handbook), run["status"]) == (["\n".join(LINES)], "cancelled")
    listed = alice.call("GET", f"{BASES}/{handbook}")
    assert (listed["status"], listed["chunks"]) == ("ready", 1)


def test_a_deleted_knowledge_base_leaves_nothing_to_one_of_the_same_name(alice, handbook):
    alice.call("DELETE", f"{BASES}/{handbook}")
    assert handbook not in names(alice)
    assert chunks(alice, create(alice, name=handbook)) == []


def test_several_knowledge_bases_are_deleted_at_once(alice):
    *deleted, kept = (create(alice) for _ in range(3))
    assert alice.call("DELETE", BASES, json={"kb_names": deleted})["deleted_count"] == 2
    assert names(alice) & {*deleted, kept} == {kept}


def test_no_folder_of_a_node_can_be_ingested(alice, model, tmp_path):
    base, folder = create(alice), {"path": str(tmp_path)}
    (tmp_path / "private.txt").write_text("A file on the node.")
    assert "folder" in {each["source_type"] for each in alice.call("GET", f"{BASES}/connectors")}
    connector = {"source_type": "folder", "source_config": folder}
    for route, request in (("folder", folder), ("connector", connector)):
        answer = alice.send("POST", f"{BASES}/{base}/ingest/{route}", json=request)
        assert (answer.status_code, "allow" in answer.text.lower()) == (400, True), answer.text
    assert chunks(alice, base) == []


def test_the_sites_vector_store_passes_the_connection_test(alice):
    result = alice.call("POST", f"{BASES}/test-connection", json={"backend_type": "postgres"})
    assert result["ok"], result


def test_a_new_site_has_no_store_to_upgrade_or_clean_up(admin, alice, since_1_13):
    assert alice.call("GET", f"{STORAGE}/status")["stores"] == []
    for method, route in (("POST", "inventory/retry"), ("GET", "migrations")):
        assert alice.send(method, f"{STORAGE}/{route}").status_code == 403
    admin.call("POST", f"{STORAGE}/inventory/retry")
    assert admin.call("GET", f"{STORAGE}/inventory")["issues"] == 0
    for route in ("pending-cleanup", "migrations"):
        assert admin.call("GET", f"{STORAGE}/{route}") == []


def test_only_a_superuser_detaches_a_store_and_no_cleanup_takes_one_in_use(site, admin, since_1_13):
    owner, generation = site.add_user(), {"expected_generation": 1}
    kept, deleted = (owner.call("GET", f"{BASES}/{create(owner)}") for _ in range(2))
    owner.call("DELETE", f"{BASES}/{deleted['dir_name']}")
    absent = admin.call("POST", f"{STORAGE}/pending-cleanup/{deleted['id']}/retry", json=generation)
    assert absent["status"] == "already_absent"
    cleanup = f"{STORAGE}/pending-cleanup/{kept['id']}/retry"
    assert admin.send("POST", cleanup, json=generation).status_code == 409
    detach = f"{STORAGE}/attention/{kept['id']}/detach"
    assert owner.send("POST", detach, json=generation).status_code == 403
    admin.call("POST", detach, json=generation)
    assert [base["storage_state"] for base in owner.call("GET", BASES)] == ["detached"]
