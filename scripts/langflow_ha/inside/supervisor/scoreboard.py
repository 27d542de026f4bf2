"""The memory that a worker shares with the master, which can read it while the worker is frozen or dead."""

import ctypes
import json
import mmap
import struct
from collections.abc import Iterator
from contextlib import suppress
from enum import IntEnum
from typing import NamedTuple

SLOTS, ENTRIES = 64, 1024
_ACTIVITY = struct.Struct("=36s36s36s128sQ")
_SLOT = 16 + _ACTIVITY.size
_ABORT = struct.Struct("=36s475s?")
_FROM_WORKER_AT, _ABORT_AT, _SLOTS_AT = 32, 128, 640
_ENTRY, _ENTRIES_AT = 1024, _SLOTS_AT + SLOTS * _SLOT


class Role(IntEnum):
    """What the master wants of a worker. A spare becomes shared or isolated, and those retire."""

    SPARE = 0
    SHARED = 1
    ISOLATED = 2
    RETIRED = 3


class Phase(IntEnum):
    """How far a worker has come."""

    STARTING = 0
    READY = 1
    LEAVING = 2
    """It takes no more work, and waits for its runs."""
    STOPPING = 3


class FromMaster(ctypes.Structure):
    """The fields that only the master writes."""

    role: int
    findings: int
    """How often it has seen a careless run in this worker."""

    __slots__ = ()
    _fields_ = (("role", ctypes.c_int64), ("findings", ctypes.c_int64))


class FromWorker(ctypes.Structure):
    """The fields that only the worker writes."""

    phase: int
    callbacks: int
    imports: int
    polls: int
    """How often the database has answered."""
    failures: int
    """How many background tasks have failed."""
    recorded: int
    """The number of the last incident or loss that it has stored."""
    busy: bool
    """An isolated worker has a run."""
    wants_isolation: bool
    """A run of an isolated flow is queued."""

    __slots__ = ()
    _fields_ = (
        ("phase", ctypes.c_int64),
        ("callbacks", ctypes.c_int64),
        ("imports", ctypes.c_int64),
        ("polls", ctypes.c_int64),
        ("failures", ctypes.c_int64),
        ("recorded", ctypes.c_int64),
        ("busy", ctypes.c_bool),
        ("wants_isolation", ctypes.c_bool),
    )


class Activity(NamedTuple):
    """What a thread works on."""

    run: str
    """The outermost job, if it has one yet."""
    flow: str
    graph: str
    component: str = ""
    number: int = 0
    """Work that began later has a higher one."""

    @property
    def key(self) -> str:
        return self.run or self.graph

    def packed(self) -> bytes:
        texts = (text.encode(errors="replace") for text in self[:4])
        return _ACTIVITY.pack(*texts, self.number)


class Entry(NamedTuple):
    """A request or a run that a worker holds, whether or not a thread works on it now."""

    is_run: bool = False
    flow: str = ""
    job: str = ""
    build: str = ""
    """The ID under which a v1 build has its events."""
    reads: str = ""
    """The job or build whose events the request reads."""
    client: int = -1
    """The descriptor of the client's socket, while an error can still be sent on it."""
    inode: int = 0
    last_event: str = ""
    """For a stream that has begun: its form of an error, with `REASON` for the text."""
    gzip: bool = False
    has_body: bool = False
    """A part of the answer's body was sent."""


REASON = "<reason>"


def _text(raw: bytes) -> str:
    return raw.partition(b"\0")[0].decode(errors="ignore")


class Scoreboard:
    """Two groups of fields, a request to abort a run, the entries, and a slot for each thread that works for a run. Slot 0 is the event loop's."""

    def __init__(self) -> None:
        self._memory = mmap.mmap(-1, _ENTRIES_AT + ENTRIES * _ENTRY)
        self.from_master = FromMaster.from_buffer(self._memory)
        self.from_worker = FromWorker.from_buffer(self._memory, _FROM_WORKER_AT)

    @property
    def role(self) -> Role:
        return Role(self.from_master.role)

    @property
    def phase(self) -> Phase:
        return Phase(self.from_worker.phase)

    def enter(self, slot: int, thread: int, packed: bytes) -> None:
        start = _SLOTS_AT + slot * _SLOT
        self._memory[start + 8 : start + _SLOT] = thread.to_bytes(8) + packed
        self._memory[start] = 1

    def leave(self, slot: int) -> None:
        self._memory[_SLOTS_AT + slot * _SLOT] = 0

    def activities(self) -> Iterator[tuple[int, Activity]]:
        """Yield the native ID and the activity of each thread that works for a run."""
        for start in range(_SLOTS_AT, _ENTRIES_AT, _SLOT):
            if self._memory[start]:
                raw = self._memory[start + 8 : start + _SLOT]
                *texts, number = _ACTIVITY.unpack(raw[8:])
                run, flow, graph, component = map(_text, texts)
                yield int.from_bytes(raw[:8]), Activity(run, flow, graph, component, number)

    def put(self, index: int, entry: Entry | None) -> None:
        """Write an entry, or remove it. One that does not fit is removed too."""
        text = json.dumps(entry).encode() if entry else b""
        text = text * (len(text) < _ENTRY) + b"\0"
        start = _ENTRIES_AT + index * _ENTRY
        self._memory[start : start + len(text)] = text

    def entries(self) -> list[Entry]:
        found = []
        for start in range(_ENTRIES_AT, len(self._memory), _ENTRY):
            if self._memory[start]:
                # The worker may be writing it.
                with suppress(ValueError, TypeError):
                    found.append(Entry(*json.loads(_text(self._memory[start : start + _ENTRY]))))
        return found

    def request_abort(self, key: str, message: str, *, final: bool) -> None:
        _ABORT.pack_into(self._memory, _ABORT_AT, key.encode(), message.encode(), final)

    def abort_request(self) -> tuple[str, str, bool]:
        """Return the key of the run that has to end, the reason, and whether a retry would end so too."""
        key, message, final = _ABORT.unpack_from(self._memory, _ABORT_AT)
        return _text(key), _text(message), final
