"""`make scenarios` in a small repository, with a stub for the script that runs one scenario."""

import re
import subprocess

import pytest
from langflow_ha.dev import scenarios


class Project:
    def __init__(self, root):
        self.root = root
        for name in ("a", "b", "c"):
            (root / "molecule" / name).mkdir(parents=True)
            (root / "molecule" / name / "molecule.yml").touch()
        (root / ".gitignore").write_text("/.lab/\n/calls\n/does-*\n")
        script = root / "scripts/run-checks"
        script.parent.mkdir()
        script.write_text(
            f"#!/bin/sh\ncd {root}\necho $2$OPERATIONS >>calls\n! test -e does-$2 || . ./does-$2\n"
        )
        script.chmod(0o755)
        self.git("init", "-q")
        self.git("add", ".")
        self.first = self.commit()

    def git(self, *arguments):
        who = ("-c", "user.name=n", "-c", "user.email=n@example.org")
        return subprocess.check_output(["git", "-C", self.root, *who, *arguments], text=True)

    def commit(self):
        self.git("commit", "-qam", "change", "--allow-empty")
        return self.git("rev-parse", "HEAD")[:8]

    def run(self, *arguments, **does):
        """Return the exit code and the scenarios that were started."""
        (self.root / "calls").write_text("")
        for name in "abc":
            (self.root / f"does-{name}").write_text(does.get(name, "true"))
        code = scenarios.main(arguments, self.root)
        return code, "".join((self.root / "calls").read_text().split())


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


@pytest.mark.parametrize("end", ["kill -KILL $$", "exit 130"])
def test_it_resumes_with_the_interrupted_scenario_and_tries_a_failed_one_last(project, end):
    assert project.run(a="exit 1", b=end) == (130, "ab")
    assert project.run(c=end) == (130, "bc")
    assert project.run() == (0, "ca")
    assert project.run() == (0, "")


def test_a_failure_stops_no_other_and_keeps_the_last_pass(project, capsys):
    assert project.run("a", "b") == (0, "ab")
    second = project.commit()
    assert project.run(a="exit 1", c="exit 1") == (1, "cab")
    capsys.readouterr()
    assert project.run("--status") == (0, "")
    shown = re.sub(r"\d{4}-\d\d-\d\d \d\d:\d\d", "TIME", capsys.readouterr().out)
    rows = [line.split() for line in shown.splitlines()[1:]]
    assert [[word for word in row if len(word) > 4 or word == "TIME"] for row in rows] == [
        ["TIME", project.first, "TIME", second],
        ["TIME", second],
        ["never", "TIME", second],
    ]


def test_a_pass_with_uncommitted_changes_counts_only_for_those(project):
    file = project.root / "molecule/a/molecule.yml"
    file.write_text("one")
    assert [project.run("a"), project.run("a")] == [(0, "a"), (0, "")]
    for text in ("two", ""):
        file.write_text(text)
        assert project.run("a") == (0, "a")


def test_a_selection_of_operations_in_the_shell_does_not_shorten_a_scenario(project, monkeypatch):
    monkeypatch.setenv("OPERATIONS", "flows")
    assert project.run("a") == (0, "a")


def test_an_unknown_scenario_is_refused_before_any_runs(project, capsys):
    with pytest.raises(SystemExit):
        project.run("a", "typo")
    assert "no scenario typo; choose from a, b, c" in capsys.readouterr().err
    assert not (project.root / "calls").read_text()
