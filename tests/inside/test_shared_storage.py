"""The decisions of the patch shared_files. The lab tests run it with LangFlow's components."""

from pathlib import Path
from types import SimpleNamespace

import pytest
from langflow_ha.inside.storage import folders, services, workspaces, write_file


@pytest.mark.parametrize(
    ("file", "stored", "expected"),
    [
        ("log.txt", ["log.txt"], "log.txt"),
        ("log.txt", ["log (9).txt", "log (10).txt", "log.txt"], "log (10).txt"),
        ("log.txt", ["log.csv", "logbook (3).txt", "log (1) (2).txt"], None),
        ("a.b (1).txt", ["a.b (1) (2).txt", "axb (1) (3).txt"], "a.b (1) (2).txt"),
    ],
)
def test_an_append_continues_the_newest_version(file, stored, expected):
    uploads = [(Path(name).stem, name) for name in stored]
    assert write_file.newest(Path(file), uploads) == expected


def tree(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    return root


def contents(root):
    return {str(p.relative_to(root)): p.read_text() for p in root.rglob("*") if p.is_file()}


def test_a_migration_replaces_nothing_and_can_be_repeated(tmp_path):
    before = {"same": "0", "differs": "1", "file": "2", "folder/a": "3"}
    local = {"same": "0", "differs": "4", "file/a": "5", "folder": "6", "new/a": "7"}
    shared, node = tree(tmp_path / "shared", before), tree(tmp_path / "node", local)
    (node / "link").symlink_to(node / "same")

    assert len(list(workspaces.merge(node, shared))) == 4
    list(workspaces.merge(node, shared))

    assert contents(shared).items() >= (before | {"new/a": "7"}).items()
    assert sorted(contents(shared).values()) == list("01234567")


@pytest.fixture
def settings(monkeypatch, tmp_path):
    settings = SimpleNamespace(storage_type="s3", config_dir=tmp_path)
    security = SimpleNamespace(
        LocalFileAccessError=ValueError, component_file_access_scopes=lambda _: ["user-me"]
    )
    monkeypatch.setattr(services, "settings", lambda: settings)
    monkeypatch.setattr(folders, "import_module", lambda _: security)
    return settings


def test_a_path_on_disk_needs_a_share(settings):
    def check():
        return folders.check_path(lambda *_, **__: "checked", "/config/me/a", scope_ids=["user-me"])

    with folders.allowed(object()):
        assert check() == "checked"
    with pytest.raises(ValueError, match=r"disk of one node.*storage_backend: nfs"):
        check()
    settings.storage_type = "local"
    assert check() == "checked"


def test_directory_lists_both_folders_of_its_user(settings, monkeypatch):
    stored = {
        "me": ["b.txt", "a.txt", ".c.txt", "d.png"],
        "user-me": ["e.txt"],
        "flow-me": ["f.txt"],
    }
    monkeypatch.setattr(services, "storage", lambda: SimpleNamespace(list_files=stored.get))
    monkeypatch.setattr(services, "wait", list)
    with folders.allowed(object()):
        found = folders.list_files(list, f"{settings.config_dir}/me", False, types=["txt"])
    assert found == ["me/a.txt", "me/b.txt", "user-me/e.txt"]


def test_a_subfolder_needs_a_share(settings):
    with folders.allowed(object()), pytest.raises(ValueError, match="storage_backend: nfs"):
        folders.list_files(list, f"{settings.config_dir}/me/docs", False, types=[])


def test_opening_an_upload_as_a_path_needs_a_share(settings):
    call, files = (
        (lambda: "read", SimpleNamespace(display_name="Docling")),
        [SimpleNamespace(path="me/a")],
    )
    with pytest.raises(ValueError, match=r"Docling .*storage_backend: nfs"):
        folders.require_on_disk(*call, file_list=files)
    settings.storage_type = "local"
    assert folders.require_on_disk(*call, file_list=files) == "read"
