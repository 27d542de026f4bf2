"""The parallel lanes of `run-checks all`, with stubs for the checks."""

from __future__ import annotations

import os
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

import pytest
from langflow_ha import ROOT

TOOLS = ("yamllint", "ansible-lint", "ruff", "mypy", "pytest", "langflow-ha", "molecule", "mkdocs")
TIMEOUT_S = 60


class Checks:
    """A copy of the script in a project of stubs. Each stub records its call and runs what the test gives it."""

    def __init__(self, root: Path) -> None:
        self.calls = root / "calls"
        self.calls.touch()
        self.script = root / "scripts" / "run-checks"
        self.script.parent.mkdir()
        shutil.copy(ROOT / "scripts" / "run-checks", self.script)
        (root / "molecule").symlink_to(ROOT / "molecule")
        share = self.script.with_name("cpu-share")
        share.write_text('#!/bin/sh\nexport SHARE=$1\nshift\nexec "$@"\n')
        share.chmod(0o755)
        lint = self.script.with_name("lint-files")
        lint.write_text(
            "#!/bin/sh\ncase $1 in python) exec mypy ;; ansible) ansible-lint ;; esac\n"
        )
        lint.chmod(0o755)
        self.bin = root / "bin"
        self.bin.mkdir()
        for tool in TOOLS:
            self.stub(tool, "true")
        # On a busy host, the real one would starve the stubs until the timeout.
        self.stub("nice", 'shift 2; exec "$@"')

    def stub(self, tool: str, script: str) -> None:
        (self.bin / tool).write_text(f'#!/bin/sh\necho "{tool} $*" >>{self.calls}\n{script}\n')
        (self.bin / tool).chmod(0o755)

    def start(self) -> subprocess.Popen[str]:
        return subprocess.Popen(
            # Tests that run in the background may ignore SIGINT, and their children would inherit
            # that.
            ["env", "--default-signal=INT", self.script, "all"],
            env={**os.environ, "PATH": f"{self.bin}:{os.environ['PATH']}"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def run(self) -> tuple[int, str]:
        running = self.start()
        out, _ = running.communicate(timeout=TIMEOUT_S)
        return running.returncode, out

    def wait_for(self, call: str) -> None:
        end = time.monotonic() + TIMEOUT_S
        while call not in self.calls.read_text():
            assert time.monotonic() < end, f"never called: {call}"
            time.sleep(0.02)


@pytest.fixture
def checks(tmp_path: Path) -> Checks:
    return Checks(tmp_path)


def wait_until(path: Path) -> str:
    return f"while ! test -e {path}; do sleep 0.02; done"


def after_the_lanes(out: str) -> str:
    """Each lane prints its own summary."""
    return re.split(r"\d+ passed, \d+ failed\n", out)[-2]


def test_lab_checks_run_in_parallel_with_checks_that_need_no_lab(
    checks: Checks, tmp_path: Path
) -> None:
    # The lane's last check waits for the scenario, so it times out unless both run in parallel.
    checks.stub("molecule", f"touch {tmp_path}/scenario")
    checks.stub("pytest", f"case $* in *browser) {wait_until(tmp_path / 'scenario')} ;; esac")
    code, out = checks.run()
    assert code == 0 and out.endswith("17 passed, 0 failed\n"), out
    assert out.index("=== unit tests") < out.index("=== bundle of LangFlow") < out.index("=== molecule small") < out.index("=== yamllint")  # fmt: skip


def test_bundles_are_built_beside_the_unit_tests_and_before_the_lab(checks, tmp_path):
    # Each waits for the others, so it times out unless all run in parallel.
    others = "; ".join(wait_until(tmp_path / part) for part in ("minio", "langflow", "unit"))
    checks.stub("pytest", f"touch {tmp_path}/unit; {others}")
    checks.stub(
        "langflow-ha", f"touch {tmp_path}/$4; {others}; sleep 0.2; echo built >>{checks.calls}"
    )
    code, out = checks.run()
    assert code == 0, out
    calls = checks.calls.read_text()
    assert calls[: calls.index("molecule")].count("built\n") == 2


def test_what_runs_beside_the_lab_has_a_bounded_cpu_share(checks):
    for tool in ("molecule", "ansible-lint", "pytest"):
        checks.stub(tool, f"echo {tool} has $SHARE")
    _, out = checks.run()
    assert "molecule has 1024\n" in out and "pytest has 512\n" in out
    assert "ansible-lint has idle\n" in out


def test_lint_starts_beside_the_unit_tests_and_delays_no_other_check(checks, tmp_path):
    checks.stub("pytest", f"{wait_until(tmp_path / 'lint')}; touch {tmp_path}/tests-$SHARE")
    others = "; ".join(wait_until(tmp_path / name) for name in ("scenario", "tests-512"))
    checks.stub("mypy", f"touch {tmp_path}/lint; {others}")
    checks.stub("molecule", f"touch {tmp_path}/scenario")
    code, out = checks.run()
    assert code == 0, out


def test_the_summary_has_the_time_of_each_step_of_a_scenario_and_of_the_whole(checks):
    lines = "INFO [small > create] Executed: Successful\\nERROR [small > verify] Executed: Failed"
    checks.stub("molecule", f"printf '{lines}'; exit 1")
    timed = re.findall(r"^\w* +\d+ s +(.*)", after_the_lanes(checks.run()[1]), re.M)
    at = timed.index("molecule small")
    assert timed[at - 2 : at] == ["small > create", "small > verify"] and timed[-1] == "in all"


def test_a_killed_check_does_not_inherit_the_last_runs_result(checks):
    assert checks.run()[0] == 0
    checks.stub("mkdocs", "kill -9 $PPID")
    assert checks.run()[1].endswith("16 passed, 1 failed\n")


def test_a_failure_in_either_lane_is_shown_and_counted_once(checks: Checks) -> None:
    checks.stub("mypy", "echo 'x.py:1: error: wrong'; exit 1")
    checks.stub("langflow-ha", "case $* in *langflow*) echo 'error: no wheel'; exit 1 ;; esac")
    code, out = checks.run()
    assert code == 1 and out.endswith("15 passed, 2 failed\n"), out
    end = after_the_lanes(out)
    assert end.count("error: wrong") == 1 and end.count("error: no wheel") == 1


def test_the_summary_shows_the_failed_tasks_message_not_molecules_last_lines(
    checks: Checks,
) -> None:
    """CI shows only the end of a long output, and molecule's own last lines do not say what failed."""
    task = (
        "TASK [a]\\nfatal: [n1]: FAILED! =>\\n    msg: |-\\n        a table\\n\\n        the reason"
    )
    checks.stub("molecule", f"printf '{task}\\n\\nPLAY RECAP\\nERROR it failed\\n'; exit 2")
    _, out = checks.run()
    summary = out[out.rindex("=== what failed in") :]
    assert "a table\n        the reason\n" in summary and "it failed" not in summary, summary


def test_the_summary_keeps_the_verdict_at_the_end_of_a_long_failed_command(checks):
    verdict = f"FAILED, {'counts ' * 60}the reason"
    output = f"echo 'fatal: [n1]: FAILED! =>'; seq -f '    step %g' 200; echo '    {verdict}'"
    checks.stub("molecule", f"{output}; echo PLAY RECAP; exit 2")
    summary = checks.run()[1].rpartition("=== what failed in")[2]
    assert "step 1\n" in summary and "step 100\n" not in summary, summary
    assert verdict in summary


def test_the_slowest_failure_is_printed_last_and_long_output_is_truncated(checks: Checks) -> None:
    checks.stub("molecule", "sleep 3; echo 'error: no VIP'; exit 2")
    checks.stub("mypy", f"echo 'error: {'x' * 5000}'; exit 1")
    _, out = checks.run()
    summary = after_the_lanes(out)
    assert summary.index("error: xxx") < summary.index("error: no VIP") and len(summary) < 2000, (
        summary
    )


def test_a_killed_lane_fails_the_run(checks: Checks) -> None:
    """If the lane is killed, for example by the OOM killer, its remaining checks must not be dropped silently."""
    checks.stub("mypy", "kill -9 $(cut -d' ' -f4 /proc/$PPID/stat)")
    code, out = checks.run()
    assert code == 1 and "ended early, with 137" in out, out


@pytest.mark.parametrize(
    ("tools", "calls"),
    [
        (("pytest", "langflow-ha"), ("pytest", "--only minio", "--only langflow")),
        (("mypy", "molecule"), ("mypy", "molecule")),
    ],
)
def test_sigint_stops_both_lanes(checks, tools, calls):
    for tool in tools:
        checks.stub(tool, "exec sleep 600")
    running = checks.start()
    for call in calls:
        checks.wait_for(call)
    os.killpg(running.pid, signal.SIGINT)
    # Every child holds the pipe, so it closes when the last one exits.
    running.communicate(timeout=TIMEOUT_S)
    assert running.returncode != 0
