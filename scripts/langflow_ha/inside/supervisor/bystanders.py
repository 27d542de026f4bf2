"""Decide who waits for a worker, and what each is told when that worker is killed. Pure."""

import gzip
import json
import zlib
from collections.abc import Sequence
from typing import NamedTuple

from langflow_ha.inside.supervisor.accounting import Finding
from langflow_ha.inside.supervisor.scoreboard import REASON, Entry

FROZEN = "Another run froze or overloaded the process that handled this one, so that process was ended. Try again."
HUNG = "The process that handled this run stopped responding, and was ended. Try again."
DIED = "The process that executed this run has ended."


class Notice(NamedTuple):
    """What the client and the job of an entry are told."""

    entry: Entry
    reason: str
    to_blame: bool = False

    def answer(self) -> bytes:
        """Return all that remains to be sent to the client."""
        if not self.entry.last_event:
            # The balancer sends a GET without an answer to another worker, and the run may be going on.
            if self.entry.reads:
                return b""
            status = "500 Internal Server Error" if self.to_blame else "502 Bad Gateway"
            return error_page(status, self.reason)
        event = last_event(self.entry.last_event, self.reason)
        if self.entry.gzip and self.entry.has_body:
            # Each chunk so far has ended with a flush. Clients do without the checksum, which only the worker knows.
            event = zlib.compress(event, wbits=-zlib.MAX_WBITS)
        elif self.entry.gzip:
            event = gzip.compress(event)
        return b"%x\r\n%b\r\n0\r\n\r\n" % (len(event), event)


def error_page(status: str, detail: str) -> bytes:
    """Return an error in LangFlow's form."""
    body = json.dumps({"detail": detail})
    head = f"HTTP/1.1 {status}\r\ncontent-type: application/json\r\nconnection: close"
    return f"{head}\r\ncontent-length: {len(body)}\r\n\r\n{body}".encode()


def last_event(form: str, reason: str) -> bytes:
    """Put a reason into a stream's form of an error."""
    return form.replace(REASON, json.dumps(reason)[1:-1]).encode()


def waiting_runs(entries: Sequence[Entry]) -> int:
    """Count the runs that depend on a worker. A client that reads a run's events counts only if that run is elsewhere."""
    here = {id_ for entry in entries for id_ in (entry.job, entry.build)}
    elsewhere = {entry.reads for entry in entries if entry.reads} - here
    return sum(entry.is_run for entry in entries) + len(elsewhere)


def notices(entries: Sequence[Entry], blamed: Sequence[Finding], reason: str) -> list[Notice]:
    """Only a run that is to blame learns of its component. All others get `reason`."""

    def notice(entry: Entry) -> Notice:
        run = next((e for e in entries if entry.reads and entry.reads in (e.job, e.build)), entry)
        for finding in blamed:
            if (run.job, run.flow) == (finding.activity.run, finding.activity.flow) and run.is_run:
                return Notice(entry, finding.message, to_blame=True)
        return Notice(entry, reason)

    return [notice(entry) for entry in entries]
