"""A torn file neither stops the guard nor lets a site write."""

from __future__ import annotations

import json
from pathlib import Path
from unittest.mock import Mock

import pytest
from langflow_ha.node.site_guard import act, commands, database, gather, keep
from langflow_ha.node.site_guard.model import MANUAL, OWN, PEER, STOPPED, Record

from tests.support.site_guard import config

CUTS = [(0, 0), (9, 0), (0, 512), (9, 512)]


def tear(file, length, zeros):
    file.write_bytes(file.read_bytes()[:length] + bytes(zeros))


@pytest.fixture
def report(tmp_path, monkeypatch):
    monkeypatch.setattr(commands, "RUNTIME", tmp_path)
    monkeypatch.setattr(commands, "_require_stopped", Mock())
    monkeypatch.setattr(keep, "KEPT", tmp_path)
    monkeypatch.setattr(keep, "keep", Mock(return_value={"files": "new"}))
    file = keep.report_file(2)
    file.parent.mkdir()
    file.write_text('{"files": "old"}')
    file.with_name("langflow.dump").write_text("rows")
    return file


def test_a_padded_report_is_still_valid(report):
    tear(report, None, 512)
    assert json.loads(commands.keep_once(config("north"), 2, 0)) == {"files": "old"}


@pytest.mark.parametrize("cut", CUTS)
def test_a_copy_with_a_torn_report_is_kept_aside_and_made_again(tmp_path, report, cut):
    tear(report, *cut)
    assert json.loads(commands.keep_once(config("north"), 2, 0)) == {"files": "new"}
    assert [file.read_text() for file in tmp_path.glob("damaged-2-*/langflow.dump")] == ["rows"]


@pytest.mark.parametrize("cut", CUTS)
def test_a_torn_record_does_not_make_a_replaced_site_the_first_writer(tmp_path, monkeypatch, cut):
    own, peer = Mock(), Mock()
    own.read_any.return_value.record = None
    peer.read_any.side_effect = OSError
    monkeypatch.setattr(commands, "stores", lambda _: {OWN: own, PEER: peer})
    monkeypatch.setattr(database, "inspect", Mock())
    monkeypatch.setattr(gather, "SAVED", tmp_path / "record.json")
    monkeypatch.setattr(act, "CONFIRMED", tmp_path / "confirmed")
    act.save(Record(2, "south", MANUAL, STOPPED))
    tear(gather.SAVED, *cut)
    with pytest.raises(commands.Refused, match="is damaged"):
        commands.initialize(config("north"))
    assert not own.write.called
    assert not act.CONFIRMED.exists()


def test_settings_that_end_inside_a_character_do_not_stop_the_guard(tmp_path, monkeypatch):
    monkeypatch.setattr(gather, "Path", lambda name: tmp_path / Path(name).name)
    (tmp_path / "current").symlink_to("1.0")
    (tmp_path / "langflow.env").write_bytes('NAME="é'.encode()[:-1])
    assert gather.release() is not None
