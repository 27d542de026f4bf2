"""The copy of the configuration, and the restore of torn files at boot."""

from __future__ import annotations

import re
import time

import pytest
from langflow_ha import ROOT

from tests.support.postgresql import load

script = load("config_copy", "roles/base/files")
TEXT = b"first line\nsecond line\n"


def keep(root, after=script.SETTLED_S + 1, booted=0):
    script.keep(root, time.time() + after, booted)


@pytest.fixture
def file(tmp_path):
    (tmp_path / "etc/langflow-ha").mkdir(parents=True)
    made = tmp_path / "etc/langflow-ha/firewall.nft"
    made.write_bytes(TEXT)
    made.chmod(0o640)
    keep(tmp_path)
    return made


@pytest.mark.parametrize(
    "torn", [b"", TEXT[:15], b"other", TEXT + bytes(512), bytes(len(TEXT)), b"new\0"]
)
def test_a_torn_file_is_kept_aside_and_restored_with_its_mode(tmp_path, file, torn):
    file.write_bytes(torn)
    keep(tmp_path, after=0)
    assert script.restore(tmp_path) == [file]
    assert (file.read_bytes(), file.stat().st_mode & 0o777) == (TEXT, 0o640)
    keep(tmp_path)
    (aside,) = (tmp_path / script.COPIES).rglob("*.torn")
    assert (aside.read_bytes(), aside.stat().st_mode & 0o777) == (torn, 0o600)


@pytest.mark.parametrize("good", [b'{"a": 1}\n', b'{"a": 1}'])
@pytest.mark.parametrize("torn", [b'{"a": 7, "b": 22', b'{\n"a": 7,\n', b""])
def test_torn_json_never_replaces_its_copy(tmp_path, file, good, torn):
    for content in (good, torn):
        file.write_bytes(content)
        keep(tmp_path)
    script.restore(tmp_path)
    assert file.read_bytes() == good


@pytest.mark.parametrize(("booted", "kept"), [(0, b"other"), (float("inf"), TEXT)])
def test_a_file_without_its_last_newline_is_copied_only_if_written_since_boot(
    tmp_path, file, booted, kept
):
    file.write_bytes(b"other")
    keep(tmp_path, booted=booted)
    script.restore(tmp_path)
    assert file.read_bytes() == kept


@pytest.mark.parametrize("edited", [TEXT, b"first line\n", b"other\n", TEXT + b"more\n"])
def test_an_edited_file_is_left_alone(tmp_path, file, edited):
    file.write_bytes(edited)
    assert script.restore(tmp_path) == []
    assert file.read_bytes() == edited


@pytest.mark.parametrize(("content", "kept"), [(b"new\n", b"new\n"), (b"", b""), (b"\0", TEXT)])
def test_copy_is_updated_from_a_settled_file_unless_it_has_nul_bytes(tmp_path, file, content, kept):
    file.write_bytes(content)
    keep(tmp_path)
    file.write_bytes(bytes(8))
    script.restore(tmp_path)
    assert file.read_bytes() == kept


def test_a_deleted_secret_leaves_no_copy(tmp_path, file):
    (copy,) = (tmp_path / script.COPIES).rglob(file.name)
    assert copy.stat().st_mode & 0o777 == 0o600
    file.unlink()
    keep(tmp_path)
    assert not copy.exists()


def test_a_link_is_not_followed(tmp_path, file):
    (target := tmp_path / "other").touch()
    file.unlink()
    file.symlink_to(target)
    assert script.restore(tmp_path) == []
    assert target.read_bytes() == b""


def test_a_file_is_restored_in_place_because_it_may_be_a_mount_point(tmp_path, file):
    (hosts := tmp_path / "etc/hosts").write_bytes(TEXT)
    keep(tmp_path)
    hosts.write_bytes(b"")
    with hosts.open("rb") as mounted:
        script.restore(tmp_path)
        assert mounted.read() == TEXT


def test_a_file_that_cannot_be_restored_does_not_stop_the_others(tmp_path, file):
    (hosts := tmp_path / "etc/hosts").write_bytes(TEXT)
    keep(tmp_path)
    (tmp_path / script.COPIES / "etc/langflow-ha/firewall.nft.torn").mkdir()
    file.write_bytes(b"")
    hosts.write_bytes(b"")
    assert script.restore(tmp_path) == [hosts]


def test_every_literal_destination_of_the_roles_has_a_copy(tmp_path):
    tasks = "".join(path.read_text() for path in ROOT.glob("roles/*/tasks/*.yml"))
    names = re.findall(
        r"\bdest: \"?/((?:etc|usr|opt/langflow-ha)/[^\s\"{},]+)[\"},]*$", tasks, re.M
    )
    for name in names:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    copied = {str(file.relative_to(tmp_path)) for file, _ in script.files(tmp_path)}
    binaries = {"usr/local/bin/oauth2-proxy"}
    assert set(names) - copied == {"etc/etcd/bootstrap.env", *binaries}


def test_a_repeated_restore_keeps_the_first_torn_file(tmp_path, file):
    for torn in (b"newer setting\0", b""):
        file.write_bytes(torn)
        script.restore(tmp_path)
    (aside,) = (tmp_path / script.COPIES).rglob("*.torn")
    assert aside.read_bytes() == b"newer setting\0"
