"""The copy of the configuration, and the restore of torn files at boot."""

from __future__ import annotations

import time

import pytest

from tests.support.postgresql import load

script = load("config_copy.py", role="base")
TEXT = b"first line\nsecond line\n"


def keep(root, after=script.SETTLED_S + 1):
    script.keep(root, time.time() + after)


@pytest.fixture
def file(tmp_path):
    (tmp_path / "etc/langflow-ha").mkdir(parents=True)
    made = tmp_path / "etc/langflow-ha/firewall.nft"
    made.write_bytes(TEXT)
    made.chmod(0o640)
    keep(tmp_path)
    return made


@pytest.mark.parametrize("torn", [b"", TEXT[:15], TEXT + bytes(512), bytes(len(TEXT)), b"new\0"])
def test_a_torn_file_is_restored_with_its_mode(tmp_path, file, torn):
    file.write_bytes(torn)
    keep(tmp_path, after=0)
    assert script.restore(tmp_path) == [file]
    assert (file.read_bytes(), file.stat().st_mode & 0o777) == (TEXT, 0o640)


@pytest.mark.parametrize("edited", [TEXT, b"first line\n", b"other", TEXT + b"more"])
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
