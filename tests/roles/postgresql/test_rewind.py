"""A rewind keeps the WAL that only the former primary has."""

import os
import subprocess
from pathlib import Path

import pytest

from tests.support.node import packed
from tests.support.postgresql import load
from tests.support.real_postgresql import installation, query, running

rewind = load("postgresql/rewind")


def holds(directory, text):
    return any(text in file.read_bytes() for file in directory.rglob("*") if file.is_file())


def test_a_real_rewind_keeps_the_rows_that_it_removes():
    with installation() as options:
        home = Path(options["cwd"])
        script = packed(home), "patroni-rewind"

        def run(*command):
            subprocess.run(command, check=True, **options)

        run(*script, "--help")
        run("initdb", "-N", "-Atrust", "-Utest", "--data-checksums", "--wal-segsize=1", "old")
        (home / "old/postgresql.auto.conf").write_text("wal_keep_size = 100MB\n")
        run("cp", "-a", "old", "new")
        run("touch", "new/standby.signal")
        with running("old", options) as url:
            query(url, "CREATE TABLE t AS SELECT 'first lost row'::text")
            query(url, "SELECT pg_switch_wal()")
            query(url, "INSERT INTO t VALUES ('last lost row')")
        with running("new", options) as url:
            query(url, "SELECT pg_promote()")
            query(url, "CHECKPOINT")
            run(*script, "--no-sync", "-D", "old", "--source-server", url)

        for row in (b"first lost row", b"last lost row"):
            assert not holds(home / "old", row)
            assert holds(home / "old.rewound", row)


def test_only_segments_between_the_fork_and_the_end_are_kept():
    control = {"Bytes per WAL segment": str(2**24)}
    control |= dict(zip(rewind.ENDS, ("0/FE000028", "1/60"), strict=True))
    segments = [f"00000002{n // 256:08X}{n % 256:08X}" for n in range(254, 258)]
    others = ["0000000100000000000000FF", "00000002.history", "archive_status"]
    assert rewind.diverged(segments + others, "0/FF000000", 2, control) == segments[1:3]


def test_a_failed_copy_displaces_none_and_three_stay(tmp_path):
    (segment := tmp_path / "segment").touch()
    copies = tmp_path / "data.rewound"
    for age, name in enumerate("abc"):
        rewind.store([segment], copies / name)
        os.utime(copies / name, (age, age))
    with pytest.raises(IsADirectoryError):
        rewind.store([segment, tmp_path], copies / "d")
    assert {path.name for path in copies.iterdir()} == {*"abc", "partial"}
    rewind.store([segment], copies / "d")
    assert {path.name for path in copies.iterdir()} == {*"bcd"}
