"""A repair that fails halfway, again at every start, loses no earlier copy."""

import pytest

from tests.support.postgresql import load

script = load("valkey/repair")


def test_incomplete_copies_do_not_displace_a_complete_one(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    script.DATA.mkdir()
    script.MANIFEST.write_text("only here")
    script.keep(script.DATA)

    def full_disk(_, target):
        target.mkdir()
        raise OSError("no space")

    monkeypatch.setattr(script.shutil, "copytree", full_disk)
    for _ in range(script.COPIES):
        with pytest.raises(OSError, match="no space"):
            script.keep(script.DATA)
    assert [file.read_text() for file in script.DAMAGED.glob("*/*")] == ["only here"]
