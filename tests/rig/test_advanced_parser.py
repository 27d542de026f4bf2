"""Read File with files on a shared disk, and with Advanced Parser. The feature tests cover the formats."""

import shutil

import pytest
from langflow_ha.dev.rig.documents import pdf, read_file, word, zipped

from tests.support.rig_running import ask

pytestmark = [pytest.mark.rig, pytest.mark.patch(name="document_reader")]
SETTING = "langflow[docling] to langflow_extra_requirements"
KEPT = "SELECT file FROM langflow_ha_document WHERE owner = %s"


def upload(user, files):
    return [user.call("POST", "/api/v2/files", files={"file": file}) for file in files.items()]


def reading(rig, user, uploads, **settings):
    canvas = rig.canvas()
    read = read_file(canvas, [each["path"] for each in uploads], **settings)
    canvas.add("ChatOutput", input_value=read)
    return user.save(canvas)


def error_of(rig, user, files, **settings):
    answer = user.run(reading(rig, user, upload(user, files), **settings))
    assert answer.status_code == 500, answer.text
    return answer.text


def test_files_on_a_disk_are_read_and_forgotten(rig):
    user = rig.add_user()
    files = upload(user, {"A.DOCX": word([["a", "b"]]), "b.zip": zipped({"c.pdf": pdf("d")})})
    assert ask(user, reading(rig, user, files), "") == "| a | b |\n\n# c.pdf\n\nd"
    user.call("DELETE", f"/api/v2/files/{files[0]['id']}")
    assert rig.database.sql(KEPT, user.id) == [("b.zip",)]


def test_directory_reads_a_disk_in_threads(rig):
    user, canvas = rig.add_user(), rig.canvas()
    upload(user, {"a.docx": word([["in", "table"]])})
    folder = canvas.add(
        "Directory", path=str(rig.directory / "files" / user.id), use_multithreading=True
    )
    canvas.add("ChatOutput", input_value=folder)
    assert "table" in ask(user, user.save(canvas), "")


@pytest.mark.parametrize("name", ["a.xlsx", "b.pdf", "c.pptx"])
def test_what_needs_docling_names_the_setting(rig, alice, name):
    assert SETTING in error_of(rig, alice, {name: b"never parsed"}, advanced_mode=True)


@pytest.fixture
def broken_docling(rig):
    package = rig.kit.startup / "docling"
    package.mkdir()
    (package / "__init__.py").write_text("raise OSError('a library is missing')")
    yield
    shutil.rmtree(package)


@pytest.mark.usefixtures("broken_docling")
def test_a_failure_of_docling_fails_the_run(rig, alice):
    error = error_of(rig, alice, {"f.pptx": b"slides"}, advanced_mode=True)
    assert "a library is missing" in error


@pytest.mark.usefixtures("broken_docling")
def test_a_picture_beside_a_script_is_not_read_as_text(rig, alice):
    error = error_of(rig, alice, {"g.tiff": b"picture", "h.py": b"pass"}, advanced_mode=True)
    assert "g.tiff needs Advanced Parser, which cannot read h.py" in error
