"""The systems that artefacts are built for, as data. Nothing here depends on the controller."""

from __future__ import annotations

from dataclasses import dataclass

from packaging.markers import Marker

from langflow_ha.controller.platforms import platforms

ARCHITECTURE = "x86_64"
_ALIASES = {17: "manylinux2014", 12: "manylinux2010", 5: "manylinux1"}


@dataclass(frozen=True)
class Platform:
    """A Linux system with CPython `python` and glibc 2.`glibc_minor`."""

    python: str
    glibc_minor: int

    @property
    def python_tag(self) -> str:
        return f"cp{self.python.replace('.', '')}"

    def wheel_platforms(self) -> list[str]:
        """Return the platform tags that the system accepts, in the order in which its own pip prefers them."""
        names = [
            name
            for minor in range(self.glibc_minor, 4, -1)
            for name in (f"manylinux_2_{minor}", _ALIASES.get(minor))
            if name
        ]
        return [f"{name}_{ARCHITECTURE}" for name in (*names, "linux")]

    def needs(self, marker: str) -> bool:
        """Tell whether a requirement with this environment marker applies to the system."""
        environment = {
            "implementation_name": "cpython",
            "implementation_version": f"{self.python}.0",
            "os_name": "posix",
            "platform_machine": ARCHITECTURE,
            "platform_python_implementation": "CPython",
            "platform_system": "Linux",
            "python_full_version": f"{self.python}.0",
            "python_version": self.python,
            "sys_platform": "linux",
        }
        return not marker or Marker(marker).evaluate(environment)


SYSTEMS = {
    row.system: Platform(f"3.{row.python.removeprefix('cp3')}", int(row.glibc.removeprefix("2.")))
    for row in platforms().values()
}
RELEASED = [row.system for row in platforms().values() if not row.preview]
