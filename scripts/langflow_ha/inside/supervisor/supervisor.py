"""Gunicorn's master, which also watches its workers and keeps a spare."""

import os
import re
import select
import signal
import time
import traceback
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from uuid import uuid4

from gunicorn.arbiter import Arbiter
from gunicorn.errors import HaltServer

from langflow_ha.inside.config.settings import MIB, directory, settings
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.supervisor import accounting, bystanders, processes, staffing, worker
from langflow_ha.inside.supervisor.accounting import Account, Finding
from langflow_ha.inside.supervisor.incidents import Incident, Loss
from langflow_ha.inside.supervisor.scoreboard import Phase, Role, Scoreboard
from langflow_ha.inside.supervisor.status_file import StatusFile
from langflow_ha.inside.supervisor.warm_up import warm_up

TICK_SECONDS = 0.2
GRACE_SECONDS = 3.0
"""Between the request to end a run and the kill of its worker."""
REPORT_SECONDS = 10.0
"""A run that goes on is reported again, so that other runs of its flow cannot release it meanwhile."""
SWOLLEN_SECONDS = 30.0
MAX_BACKOFF_SECONDS = 30.0
DATABASE_SECONDS = 5.0
"""The database counts as away if it has answered no worker for this long."""
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


class Ending(NamedTuple):
    """A run that has to end. Its worker is killed if it does not in time, or grows past the `ceiling`."""

    finding: Finding
    deadline: float
    ceiling: float


@dataclass
class Watched:
    """What the master knows of one worker."""

    scoreboard: Scoreboard
    account: Account = field(default_factory=Account)
    unfit: bool = False
    killed: bool = False
    demoted: bool = False
    phase: Phase = Phase.STARTING
    phase_seconds: float = 0.0
    polls: int = 0
    first_memory: int = 0
    lean_at: float = 0.0
    reported: dict[str, float] = field(default_factory=dict)
    ending: dict[str, Ending] = field(default_factory=dict)
    signalled_at: float = 0.0

    @property
    def started(self) -> bool:
        return self.scoreboard.phase is not Phase.STARTING


class Supervisor(Arbiter):  # type: ignore[misc]
    """Replaces gunicorn's management of workers. Signals, sockets and the stop remain gunicorn's."""

    def start(self) -> None:
        self._watched: dict[int, Watched] = {}
        self._incidents: list[Incident] = []
        self._losses: list[Loss] = []
        self._status = StatusFile()
        self._number = self._recorded = 0
        self._ticked_at = self._start_at = self._backoff = 0.0
        self._database_at = self._replace_at = 0.0
        self._stopping = False
        # The port opens before the load, so that the health agent can tell a start that hangs from a stopped unit.
        super().start()
        self._sockets = worker.Sockets.open()
        self.cfg.set("preload_app", True)
        self.app.wsgi()
        warm_up(self.app.application)

    def wait_for_signals(self, timeout: float = 0) -> Any:
        return super().wait_for_signals(min(timeout, TICK_SECONDS))

    def handle_hup(self) -> None:
        """Replace the shared workers one at a time."""
        for watched in self._watched.values():
            watched.unfit |= watched.scoreboard.role is Role.SHARED

    def stop(self, graceful: bool = True) -> None:
        self._stopping = True
        super().stop(graceful)

    def manage_workers(self) -> None:
        self._watch()
        for pid, watched in self._watched.items():
            if (
                watched.scoreboard.phase > Phase.READY
                and watched.scoreboard.role is not Role.RETIRED
            ):
                self._assign(pid, Role.RETIRED)
        workers = [
            staffing.WorkerState(
                pid,
                watched.scoreboard.role,
                ready=watched.started,
                unfit=watched.unfit
                or (
                    watched.account.stalled >= accounting.UNEXPLAINED_SECONDS
                    and watched.scoreboard.role is Role.SHARED
                ),
                busy=watched.scoreboard.from_worker.busy,
                stalled=watched.account.stalled >= accounting.STALL_SECONDS,
            )
            for pid, watched in self._watched.items()
            if not watched.killed
        ]
        waiting = bool(select.select([self._sockets.isolated], [], [], 0)[0]) or any(
            watched.scoreboard.from_worker.wants_isolation
            and watched.scoreboard.role is Role.SHARED
            for watched in self._watched.values()
        )
        plan = staffing.plan(
            workers, self.num_workers, settings().limits.isolated_workers, waiting=waiting
        )
        for pid in plan.kill:
            self._kill_stalled(pid)
        # A promoted spare reads the incidents before it takes any work.
        self._publish()
        for pid, role in plan.roles.items():
            self._assign(pid, role)
        if plan.start is not None and time.monotonic() >= self._start_at:
            self._start_worker(plan.start)

    def reap_workers(self) -> None:
        for pid in list(self.WORKERS):
            if (ended := os.waitpid(pid, os.WNOHANG))[0]:
                self.WORKERS.pop(pid).tmp.close()
                self._after_exit(pid, os.waitstatus_to_exitcode(ended[1]))
        # Gunicorn's stop calls only this method while it waits.
        if self._stopping:
            self._watch()
            with suppress(OSError):
                waiting = self._sockets.isolated.accept()[0]
                page = bystanders.error_page("503 Service Unavailable", "This node is stopping.")
                processes.answer(waiting, page)

    def _start_worker(self, role: Role) -> None:
        scoreboard = Scoreboard()
        scoreboard.from_master.role = role
        worker.prepare(scoreboard, self._sockets, self.num_workers)
        self._watched[self.spawn_worker()] = Watched(scoreboard)

    def _assign(self, pid: int, role: Role) -> None:
        watched = self._watched[pid]
        log(
            f"the {watched.scoreboard.role.name.lower()} worker {pid} is now {role.name.lower()}",
            "workers",
        )
        # A worker that is only swollen or waits for the database has ordinary runs.
        if role is Role.ISOLATED or watched.reported:
            processes.mark_expendable(pid)
        if role is Role.ISOLATED:
            self._demote(pid)
        watched.scoreboard.from_master.role = role

    def _demote(self, pid: int) -> None:
        if not self._watched[pid].demoted:
            self._watched[pid].demoted = True
            processes.demote(pid)

    def _watch(self) -> None:
        now = time.monotonic()
        if (seconds := now - self._ticked_at) < TICK_SECONDS / 2:
            return
        self._ticked_at = now
        # The cap keeps a frozen unit or host from counting as a stall.
        seconds = min(seconds, 3 * TICK_SECONDS)
        for pid, watched in self._watched.items():
            scoreboard = watched.scoreboard
            if not watched.killed:
                self._evaluate_phase(pid, watched, seconds)
            if not watched.started or watched.killed:
                continue
            if scoreboard.role is Role.SPARE:
                self._backoff = 0.0
                continue
            if scoreboard.from_worker.polls != watched.polls:
                watched.polls, self._database_at = scoreboard.from_worker.polls, now
            self._evaluate_tasks(pid, watched, now)
            with suppress(OSError):
                watched.account = accounting.add_sample(
                    watched.account,
                    processes.sample(pid, scoreboard),
                    seconds,
                    alone=scoreboard.role is Role.ISOLATED
                    or (scoreboard.role is Role.RETIRED and bool(watched.reported)),
                    database_up=now < self._database_at + DATABASE_SECONDS,
                )
                self._evaluate(pid, watched, now)

    def _evaluate(self, pid: int, watched: Watched, now: float) -> None:
        memory = watched.account.last.memory if watched.account.last else 0
        others = (other.account for other in self._watched.values() if other is not watched)
        at_work = set()
        allowed = accounting.beside(others, settings().limits)
        others_wait = bool(watched.reported or watched.account.blocked) and (
            bystanders.waiting_runs(watched.scoreboard.entries()) > 1
        )
        # At a low priority, the other runs would wait the longer, the busier the node is.
        if watched.reported and watched.scoreboard.role is Role.RETIRED and not others_wait:
            self._demote(pid)
        for finding in accounting.findings(watched.account, allowed, others_wait=others_wait):
            key = finding.activity.key
            watched.scoreboard.from_master.findings += 1
            # An isolated worker is there for such runs.
            watched.unfit |= bool(finding.limit) or watched.scoreboard.role is Role.SHARED
            if key in watched.ending:
                at_work.add(key)
            elif finding.limit:
                at_work.add(key)
                ceiling = memory + accounting.MEMORY_SHARE * settings().limits.memory
                watched.ending[key] = Ending(finding, now + GRACE_SECONDS, ceiling)
                watched.reported[key] = now
                self._report(pid, finding, job=finding.activity.run * finding.final)
            elif finding.cause == "blocked" and watched.account.waits_briefly:
                continue
            elif now >= watched.reported.get(key, 0.0):
                watched.reported[key] = now + REPORT_SECONDS
                self._report(pid, finding)
        for key, ending in watched.ending.items():
            # LangFlow's handling of the error can copy the run's data again.
            swelling = memory > ending.ceiling and now < ending.deadline + SWOLLEN_SECONDS
            if swelling or (key in at_work and now >= ending.deadline):
                self._kill(pid, f"it could not end the run {key}", ending.finding)
                return
            if key in at_work and now >= watched.signalled_at + 1:
                # The worker's other runs survive if it can end the run itself.
                watched.signalled_at = now
                watched.scoreboard.request_abort(
                    key, ending.finding.message, final=ending.finding.final
                )
                os.kill(pid, signal.SIGUSR2)
        if accounting.hung(watched.account, settings().limits):
            self._kill(pid, f"it has hung for {watched.account.stalled:.0f} s")
        self._evaluate_growth(pid, watched, memory, now)

    def _evaluate_phase(self, pid: int, watched: Watched, seconds: float) -> None:
        if (phase := watched.scoreboard.phase) is not watched.phase:
            watched.phase, watched.phase_seconds = phase, 0.0
        watched.phase_seconds += seconds
        if accounting.overdue(phase, watched.phase_seconds, settings().stop_seconds):
            self._kill(pid, f"it has been {phase.name.lower()} for {watched.phase_seconds:.0f} s")

    def _evaluate_tasks(self, pid: int, watched: Watched, now: float) -> None:
        """Not all the time, because each new worker may fail in the same way."""
        if (
            watched.scoreboard.from_worker.failures
            and not watched.unfit
            and now >= self._replace_at
        ):
            log(f"a background task of the worker {pid} has failed", "workers")
            watched.unfit, self._replace_at = True, now + MAX_BACKOFF_SECONDS

    def _evaluate_growth(self, pid: int, watched: Watched, memory: int, now: float) -> None:
        watched.first_memory = watched.first_memory or memory
        large = os.access(settings().memory_marker, os.F_OK)
        allowed = accounting.allowed_growth(
            settings().limits, self.num_workers, unit_is_large=large
        )
        if memory - watched.first_memory < allowed or watched.scoreboard.from_worker.busy:
            watched.lean_at = now
        elif now - watched.lean_at >= SWOLLEN_SECONDS and not watched.unfit:
            log(f"the worker {pid} has grown to {memory // MIB} MiB", "workers")
            watched.unfit = True

    def _report(self, pid: int, finding: Finding, job: str = "") -> None:
        activity = finding.activity
        what = (
            finding.message
            if finding.limit
            else f'the component "{activity.component}" harms other runs ({finding.cause})'
        )
        log(
            f"the run {activity.key} of the flow {activity.flow} on the worker {pid}: {what}",
            "workers",
        )
        if incident := self._incident(finding, job):
            self._incidents.append(incident)

    def _incident(self, finding: Finding, job: str = "") -> Incident | None:
        activity, ended = finding.activity, bool(finding.limit)
        if not _UUID.fullmatch(activity.flow):
            return None
        self._number += 1
        return Incident(
            *(
                self._number,
                time.time(),
                uuid4().hex,
                activity.flow,
                job * bool(_UUID.fullmatch(job)),
            ),
            *(activity.component, finding.cause, ended, finding.message * ended),
        )

    def _kill_stalled(self, pid: int) -> None:
        finding = None
        if activity := accounting.stalled_by(self._watched[pid].account):
            limit = "froze its process while too many others were frozen"
            self._report(pid, finding := Finding(activity, "blocked", limit, final=False))
        self._kill(pid, "too many workers are stalled", finding)

    def _kill(self, pid: int, why: str, blamed: Finding | None = None) -> None:
        """Tell each of the worker's clients and jobs the reason first."""
        log(f"killing the worker {pid}: {why}", "workers")
        watched = self._watched[pid]
        watched.killed = True
        # Its scoreboard and its answers must not change any more.
        with suppress(OSError):
            os.kill(pid, signal.SIGSTOP)
        try:
            reason = bystanders.FROZEN if blamed else bystanders.HUNG
            notices = self._lose(watched, [blamed] if blamed else [], reason)
            # A client that tries again at once must find its flow isolated.
            self._publish()
            for notice in notices:
                if client := processes.client_of(pid, notice.entry):
                    processes.answer(client, notice.answer())
        except Exception:
            # An error in the master would end all workers.
            log(f"cannot answer for the worker {pid}: {traceback.format_exc()}", "workers")
        processes.kill(pid)

    def _lose(
        self, watched: Watched, blamed: list[Finding], reason: str
    ) -> list[bystanders.Notice]:
        """Leave it to a healthy worker to end the jobs and builds of one that is gone."""
        notices = bystanders.notices(watched.scoreboard.entries(), blamed, reason)
        jobs = {entry.job: text for entry, text, _ in notices if _UUID.fullmatch(entry.job)}
        builds = {entry.build: text for entry, text, _ in notices if entry.build}
        flows = sorted({entry.flow for entry, *_ in notices if _UUID.fullmatch(entry.flow)})
        if jobs or builds or flows:
            incident = self._incident(blamed[0]) if len(blamed) == 1 else None
            self._number += 1
            self._losses.append(Loss(self._number, time.time(), jobs, builds, flows, incident))
        return notices

    def _after_exit(self, pid: int, code: int) -> None:
        watched = self._watched.pop(pid)
        self._recorded = max(self._recorded, watched.scoreboard.from_worker.recorded)
        for file in directory().glob(f"*-{pid}.*"):
            if file.suffix in (".sock", ".json"):
                file.unlink(missing_ok=True)
        if self._stopping or watched.killed:
            return
        activities = [activity for _, activity in watched.scoreboard.activities()]
        if code or activities:
            log(f"the worker {pid} has ended with the code {code}", "workers")
        found = accounting.suspects(watched.account, activities, killed=code == -signal.SIGKILL)
        for finding in found:
            self._report(pid, finding, job=finding.activity.run if len(found) == 1 else "")
        self._lose(watched, found if len(found) == 1 else [], bystanders.DIED)
        if not watched.started:
            # While the database is away, no worker can start. That must not stop those that serve.
            if not any(other.started for other in self._watched.values()):
                raise HaltServer("Worker failed to boot.", self.WORKER_BOOT_ERROR)
            self._backoff = min(2 * self._backoff + 2, MAX_BACKOFF_SECONDS)
            self._start_at = time.monotonic() + self._backoff

    def _is_news(self, each: Incident | Loss) -> bool:
        return each.number > self._recorded or time.time() < each.at + 30

    def _publish(self) -> None:
        alive = self._watched.items()
        self._recorded = max(
            [self._recorded, *(w.scoreboard.from_worker.recorded for _, w in alive)]
        )
        # A relay reads the reason of a recent kill here.
        self._incidents = [each for each in self._incidents[-1000:] if self._is_news(each)]
        self._losses = [each for each in self._losses[-100:] if self._is_news(each)]
        status = StatusFile(
            shared=[p for p, w in alive if w.scoreboard.role is Role.SHARED and w.started],
            silent=[pid for pid, watched in alive if watched.account.silent],
            incidents=list(self._incidents),
            losses=list(self._losses),
            recorded=self._recorded,
        )
        if status != self._status:
            with suppress(OSError):
                status.write()
                self._status = status
