"""The file in which the master tells all its workers what it has seen."""

import json
from contextlib import suppress
from dataclasses import asdict, dataclass, field

from langflow_ha.runtime.workers.settings import directory


@dataclass(frozen=True)
class Incident:
    """A run that harmed its worker. A healthy worker records it in the database."""

    number: int
    at: float
    id: str
    flow: str
    job: str
    """The job that fails; "" if the run goes on, or if several runs are suspects."""
    component: str
    cause: str
    ended: bool
    message: str


@dataclass(frozen=True)
class Loss:
    """What a dead worker held. It has a number in the series of the incidents."""

    number: int
    at: float
    jobs: dict[str, str]
    """The reason for each job."""
    builds: dict[str, str]
    """The reason for each v1 build, whose client may read its events on any node."""
    flows: list[str]
    incident: Incident | None
    """The run that was to blame."""


@dataclass(frozen=True)
class Bulletin:
    """The lists have PIDs. A blocked worker may be unable to write its heartbeats."""

    shared: list[int] = field(default_factory=list)
    blocked: list[int] = field(default_factory=list)
    incidents: list[Incident] = field(default_factory=list)
    losses: list[Loss] = field(default_factory=list)
    recorded: int = 0
    """The number of the last incident or loss that is in the database."""

    def write(self) -> None:
        temporary = directory() / "bulletin.new"
        temporary.write_text(json.dumps(asdict(self)))
        temporary.replace(temporary.with_suffix(".json"))

    @classmethod
    def read(cls) -> "Bulletin":
        with suppress(OSError, ValueError):
            fields = json.loads((directory() / "bulletin.json").read_bytes())
            fields["incidents"] = [Incident(**each) for each in fields["incidents"]]
            fields["losses"] = [
                Loss(**each | {"incident": each["incident"] and Incident(**each["incident"])})
                for each in fields["losses"]
            ]
            return cls(**fields)
        return cls()
