"""A user's documents, as Read File, Directory, a chat and the Knowledge page give them."""

import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from langflow_ha.dev.rig.documents import (
    SCAN,
    Shown,
    pdf,
    read_file,
    slides,
    word,
    workbook,
    zipped,
)
from langflow_ha.dev.rig.flows import MODEL
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_knowledge import BASES, BY_LINE, chunks, create, ingested, last_run, upload
from tests.support.rig_running import ask, build, last_message, prompts, text_of

pytestmark = pytest.mark.patch(name="document_reader")
ROW = [Shown(0.9, "0%"), Shown(1.5625, "[h]:mm"), "01067", "NA"]
READ = {
    "prices.docx": (
        word("Prices", [["Valve", "1,50"]], "End", header="Acme"),
        "Header: Acme\n\nPrices\n\n| Valve | 1,50 |\n\nEnd",
    ),
    "HOURS.XLSX": (workbook({"Hours": [ROW]}, strict=True), "## Hours\n90%,37:30,01067,NA"),
    "fee.txt": ("Gebühr … 5 €".encode("cp1252"), "Gebühr … 5 €"),
    "talk.pptx": (slides("One", "Two"), "One\n\nTwo"),
    "glyph.pdf": (
        pdf("see §", SCAN),
        "see\n\n[Page 1 has characters that its font gives no text for.]\n\n"
        "[Page 2 is a picture, which was not read.]",
    ),
    "two.zip": (zipped({"a.pdf": pdf("A"), "b.pdf": pdf("B")}), "# a.pdf\n\nA\n\n# b.pdf\n\nB"),
}
FILES = {name: content for name, (content, _) in READ.items()}
TEXTS = [text for _, text in READ.values()]
HAS_PROCESS = "SELECT 1 FROM langflow_ha_run WHERE job_id = %s AND renewed_by IS NOT NULL"
KEPT = "SELECT value FROM langflow_ha_document WHERE owner = %s ORDER BY id"


def store(user, files):
    return [user.call("POST", "/api/v2/files", files={"file": file}) for file in files.items()]


def reading(rig, user, stored, **settings):
    canvas = rig.canvas()
    read = read_file(canvas, [each["path"] for each in stored], **settings)
    canvas.add("ChatOutput", input_value=read)
    return user.save(canvas)


def form(files):
    return [("files", file) for file in files.items()]


def test_read_file_gives_each_format_whole(rig, alice, bob):
    stored = store(alice, FILES)
    assert ask(alice, reading(rig, alice, stored), "") == "\n\n".join(TEXTS)
    answer = bob.run(reading(rig, bob, stored[:1]))
    assert (answer.is_success, "Valve" in answer.text) == (False, False)


def test_the_knowledge_page_shows_and_stores_the_same(rig, alice, model):
    shown = alice.call("POST", f"{BASES}/preview-chunks", files=form(FILES))["files"]
    assert [file["preview_chunks"][0]["content"] for file in shown] == TEXTS
    base = create(alice)
    assert ingested(rig, upload(alice, base, form(FILES)))
    assert chunks(alice, base) == sorted(TEXTS)


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("euro.csv", b"item;zip;land;price\r\nValve;01067;NA;1,50\r\n"),
        ("cells.xlsx", workbook({"A": [["item", "zip", "land", "price"], ["Valve", "01067", "NA", 1.5]]})),
    ],
    ids=["csv", "xlsx"],
)  # fmt: skip
def test_structured_content_has_the_files_values(rig, alice, name, content):
    canvas = rig.canvas()
    table = read_file(canvas, [store(alice, {name: content})[0]["path"]], table=True)
    rows = canvas.add("ParserComponent", input_data=table, pattern="{item} {zip} {land} {price}")
    canvas.add("ChatOutput", input_value=rows)
    assert ask(alice, alice.save(canvas), "") == "Valve 01067 NA 1.5"


@pytest.mark.patch(name="plain_tables")
def test_a_long_table_reaches_the_chat_whole_and_with_its_values(rig, alice):
    content = "zip,sum,note\n" + "01067,1234567.89,a|b\n" * 1200 + "20095,,\n"
    flow = reading(rig, alice, store(alice, {"sums.csv": content.encode()}), table=True)
    head, _, *rows = ask(alice, flow, "").replace(" ", "").split("\n")
    assert (head, rows) == ("|zip|sum|note|", ["|01067|1234567.89|a\\|b|"] * 1200 + ["|20095|||"])


def test_a_file_without_text_is_marked_or_fails_with_the_cause(rig, alice, model):
    files = {"scan.pdf": pdf(SCAN), "blank.txt": b"\n", "note.txt": b"Words"}
    scan, blank, note = store(alice, files)
    for stored, cause in ((scan, "it has only pictures"), (blank, "it is empty")):
        answer = alice.run(reading(rig, alice, [stored]))
        assert (answer.status_code, cause in answer.text) == (500, True)
    both = ask(alice, reading(rig, alice, [blank, note]), "")
    assert both == "[blank.txt cannot be read: it is empty.]\n\nWords"

    alone = {"files": ("scan.pdf", pdf(SCAN))}
    answer = alice.send("POST", f"{BASES}/preview-chunks", files=alone)
    assert (answer.status_code, "only pictures" in answer.text) == (422, True)
    base = create(alice)
    assert rig.outcomes(upload(alice, base, alone)) == ["failed"]
    assert ingested(rig, upload(alice, base, form(files)))
    run = alice.call("GET", f"{BASES}/{base}/runs/{last_run(alice, base)['id']}")
    assert [item["status"] for item in run["items"]] == ["failed", "failed", "succeeded"]
    assert "only pictures" in run["items"][0]["error_message"]


def test_a_chats_attachments_reach_the_model_whole_or_marked(rig, alice, model):
    canvas = rig.canvas()
    asked = canvas.add("LanguageModelComponent", input_value=canvas.add("ChatInput"), model=MODEL)
    canvas.add("ChatOutput", input_value=asked)
    flow, files = alice.save(canvas), FILES | {"scan.pdf": pdf(SCAN)}
    paths = [
        alice.call("POST", f"/api/v1/files/upload/{flow}", files={"file": file})["file_path"]
        for file in files.items()
        if file[0] != "two.zip"
    ]
    model.requests.clear()
    assert last_message(build(alice, flow, "Read", files=[*paths, f"{flow}/gone.pdf"]))
    (prompt,) = prompts(model)
    assert [t for t in TEXTS[:-1] if json.dumps(t, ensure_ascii=False)[1:-1] not in prompt] == []
    assert ".pdf cannot be read: it has only pictures" in prompt
    assert "gone.pdf cannot be read" in prompt


def test_directory_gives_the_same_text(site, rig):
    user, canvas = site.add_user(), rig.canvas()
    store(user, {"prices.docx": FILES["prices.docx"], "talk.pptx": FILES["talk.pptx"]})
    folder = Path(site.nodes[0].environment["LANGFLOW_CONFIG_DIR"], user.id)
    rows = canvas.add("Directory", path=str(folder))
    canvas.add(
        "ChatOutput", input_value=canvas.add("ParserComponent", input_data=rows, pattern="{text}")
    )
    answer = user.run(user.save(canvas), via=site.nodes[0]).raise_for_status()
    assert text_of(answer.json()) == f"{TEXTS[0]}\n{TEXTS[3]}"


def test_a_document_is_parsed_once_for_all_nodes_and_forgotten_with_its_file(site, rig, n1, n2):
    """Each parse encrypts its result anew."""
    ann, ben, files = site.add_user(), site.add_user(), {"a.pdf": pdf("Secret")}
    stored = store(ann, files)
    flow = reading(rig, ann, stored)
    assert text_of(ann.run(flow, via=n1).json()) == "Secret"
    ((first,),) = rig.database.sql(KEPT, ann.id)
    assert text_of(ann.run(flow, via=n2).json()) == "Secret"
    assert ask(ben, reading(rig, ben, store(ben, files)), "") == "Secret"
    ((again,),), ((bens,),) = (rig.database.sql(KEPT, user.id) for user in (ann, ben))
    assert bytes(first) == bytes(again) != bytes(bens)
    ann.call("DELETE", f"/api/v2/files/{stored[0]['id']}")
    assert [len(rig.database.sql(KEPT, user.id)) for user in (ann, ben)] == [0, 1]
    assert not ann.run(flow).is_success


def test_a_file_that_unpacks_too_far_is_refused_and_a_chat_beside_it_ends(
    rig, alice, bob, model, n1
):
    bomb = {"bomb.docx": word("Hello", padding=257)}
    flow, chat = reading(rig, alice, store(alice, bomb)), bob.starter("Basic Prompting")
    model.requests.clear()
    model.close()
    with ThreadPoolExecutor() as pool:
        try:
            waiting = pool.submit(bob.run, chat, via=n1)
            model.reached()
            preview = alice.send("POST", f"{BASES}/preview-chunks", n1, files=form(bomb))
            refusals = [alice.run(flow, via=n1).text, preview.text]
        finally:
            model.open()
        assert waiting.result().is_success
    assert ["limit of 268,435,456 bytes when unpacked" in text for text in refusals] == [True, True]


@pytest.mark.patch(name="whole_uploads")
def test_an_upload_whose_process_dies_leaves_nothing_and_can_be_repeated(site, rig, n1):
    """LangFlow embeds 200 chunks at a time. The process dies when it asks for the last ones."""
    user, lines = site.add_user(), [f"Line {number:03} {'x' * 80}" for number in range(210)]
    base, gate, reply = create(user), rig.gates.new(), site.model.answer
    files = form({"first.txt": b"Whole", "long.txt": "\n".join(lines).encode()})

    def hold_the_last(path, request):
        if lines[-1] in json.dumps(request):
            gate.pass_through("", b"{}")
        return reply(path, request)

    site.model.answer = hold_the_last
    try:
        job = upload(user, base, files, via=n1, **BY_LINE)
        gate.reached()
        assert chunks(user, base) == []
        # Without its first heartbeat, the job would count as lost only after minutes.
        wait_for(lambda: rig.database.sql(HAS_PROCESS, job), "the job's heartbeat")
        n1.kill_worker_of(job)
    finally:
        site.model.answer = reply
        gate.open()
    assert rig.outcomes(job) == ["failed"]
    assert chunks(user, base) == []
    assert ingested(rig, upload(user, base, files, **BY_LINE))
    listed = user.call("GET", f"{BASES}/{base}")
    assert (listed["status"], listed["chunks"]) == ("ready", len(lines) + 1)
    assert chunks(user, base, search="Line 209") == lines[-1:]
