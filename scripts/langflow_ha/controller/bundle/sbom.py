"""A bill of materials in CycloneDX: LangFlow's Python packages, and the modules of the Go programs."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from cyclonedx.model.bom import Bom
from cyclonedx.model.component import Component, ComponentType
from cyclonedx.output.json import JsonV1Dot6
from packageurl import PackageURL

from langflow_ha import version
from langflow_ha.controller.bundle import (
    artefacts,
    collector,
    go_toolchain,
    lock,
    minio,
    oauth2_proxy,
    steps,
    victorialogs,
)
from langflow_ha.controller.bundle.steps import Say

Contents = Mapping[str, Sequence[PackageURL]]
"""The packages of each program."""


def python_packages(file: Path) -> list[PackageURL]:
    """Return the packages of a lock."""
    pins = lock.parse(file.read_text("utf-8"))
    return [PackageURL("pypi", name=pin.name, version=pin.version) for pin in pins]


def go_modules(printed: str, own_version: str = "") -> list[PackageURL]:
    """Parse `go version -m`. A program that was compiled in a directory does not know its `own_version`."""
    first, *lines = printed.splitlines()
    modules = [("stdlib", first.rpartition(": go")[2].split()[0])]
    for kind, path, found, *_ in (line.split("\t")[1:] for line in lines if line.count("\t") > 2):
        if kind == "mod" and found == "(devel)":
            found = own_version
        if kind in ("mod", "dep"):
            modules.append((path, found))
        elif kind == "=>" and found != "(devel)":
            modules[-1] = (path, found)
    return [PackageURL("golang", *path.rpartition("/")[::2], found) for path, found in modules]


def go_programs(say: Say) -> Iterator[tuple[str, list[PackageURL]]]:
    """Yield each program that has been built or supplied, as its binary describes itself."""
    pin = minio.pin()
    for program in (minio, victorialogs, collector, oauth2_proxy):
        name, binary = program.__name__.rpartition(".")[2], Path(program.binary_file())
        if not binary.exists():
            say(f"{name} is not built, and so not listed")
            continue
        go = go_toolchain.ensure(pin.compiler, go_toolchain.settings().get("GOPROXY", ""), say)
        variables = {"PATH": os.defpath, "GOTOOLCHAIN": "local"}
        printed = steps.run([go, "version", "-m", binary], variables, binary.parent, "`go version`")
        yield name, go_modules(printed, pin.version * (artefacts.sha256(binary) == pin.sha256))


def document(contents: Contents) -> str:
    """Return the JSON. A package that several programs have is listed once."""
    bom = Bom()
    site = Component(name="langflow-ha", version=version(), type=ComponentType.APPLICATION)
    site.bom_ref.value, bom.metadata.component = site.name, site
    for name, packages in contents.items():
        program = Component(name=name, bom_ref=name, type=ComponentType.APPLICATION)
        parts = [_component(package) for package in packages]
        bom.components.update([program, *parts])
        bom.register_dependency(site, [program])
        bom.register_dependency(program, parts)
    return JsonV1Dot6(bom).output_as_string(indent=2)


def _component(package: PackageURL) -> Component:
    name = "/".join(filter(None, (package.namespace, package.name)))
    return Component(name=name, version=package.version, purl=package, bom_ref=str(package))
