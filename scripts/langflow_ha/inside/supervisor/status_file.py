"""The file in which the master tells all its workers what it has seen."""

import json
from contextlib import suppress
from dataclasses import asdict, dataclass, field

from langflow_ha.inside.config.settings import directory
from langflow_ha.inside.supervisor.incidents import Incident, Loss


@dataclass(frozen=True)
class StatusFile:
    """The lists have PIDs. A shared worker writes the heartbeats of the `silent` ones."""

    shared: list[int] = field(default_factory=list)
    silent: list[int] = field(default_factory=list)
    incidents: list[Incident] = field(default_factory=list)
    losses: list[Loss] = field(default_factory=list)
    recorded: int = 0
    """The number of the last incident or loss that is in the database."""

    def write(self) -> None:
        temporary = directory() / "status.new"
        temporary.write_text(json.dumps(asdict(self)))
        temporary.replace(temporary.with_suffix(".json"))

    @classmethod
    def read(cls) -> "StatusFile":
        with suppress(OSError, ValueError):
            fields = json.loads((directory() / "status.json").read_bytes())
            fields["incidents"] = [Incident(**each) for each in fields["incidents"]]
            fields["losses"] = [
                Loss(**each | {"incident": each["incident"] and Incident(**each["incident"])})
                for each in fields["losses"]
            ]
            return cls(**fields)
        return cls()
