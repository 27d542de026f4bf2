"""A site's own packages: locked by the real resolver against an index on loopback, and refused when the lock is stale."""

from __future__ import annotations

import base64
import json
import os
import threading
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.bundle import (
    archive,
    artefacts,
    cli,
    core_tests,
    langflow,
    lock,
    playbook,
    site_packages,
    wheels,
)
from langflow_ha.controller.bundle import inventory as inventories
from langflow_ha.controller.bundle.cli import app
from langflow_ha.controller.bundle.steps import BuildError
from langflow_ha.controller.preflight.artefacts import bundle_problems
from langflow_ha.controller.preflight.checks.names import shown
from typer.testing import CliRunner, Result

from tests.support.playbooks import run_playbook, said

PASSWORD = "s3cret/p@ss"
LOCK = "requirements-1.13.0-cp313.txt"


def wheel(directory: Path, name: str, version: str, *requires: str) -> Path:
    directory.mkdir(parents=True, exist_ok=True)
    stem = f"{name.replace('-', '_')}-{version}"
    file = directory / f"{stem}-py3-none-any.whl"
    metadata = f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n"
    with zipfile.ZipFile(file, "w") as made:
        needs = "".join(f"Requires-Dist: {line}\n" for line in requires)
        made.writestr(f"{stem}.dist-info/METADATA", metadata + needs)
        made.writestr(f"{stem}.dist-info/WHEEL", "Wheel-Version: 1.0\nTag: py3-none-any\n")
        made.writestr(f"{stem}.dist-info/RECORD", "")
    return file


class Indexes(SimpleHTTPRequestHandler):
    """Serves /public to all and /private after a login."""

    def send_head(self) -> Any:
        login = base64.b64encode(f"ops:{PASSWORD}".encode()).decode()
        if self.path.startswith("/private") and self.headers["authorization"] != f"Basic {login}":
            return self.send_error(401)
        return super().send_head()

    def log_message(self, *_: Any) -> None:
        pass


@dataclass
class Site:
    directory: Path
    served: Path
    url: str

    def want(self, *requirements: str, **more: Any) -> None:
        variables = {site_packages.REQUIREMENTS: requirements, **more}
        hosts = {"langflow": {"hosts": {"n1": {}}, "vars": variables}}
        (self.directory / "hosts.yml").write_text(json.dumps(hosts))

    def run(self, *arguments: str) -> Result:
        return CliRunner().invoke(app, [*arguments, "-i", str(self.directory), "--os=debian13"])

    def lock(self) -> dict[str, str]:
        result = self.run("lock")
        assert result.exit_code == 0, result.output
        return {pin.name: pin.version for pin in lock.parse((self.directory / LOCK).read_text())}


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    """A kit that pins shared 1.0 although the index has 2.0, and a site without packages."""
    served = tmp_path / "served"
    stock = {
        ("langflow", "1.13.0"): ["langflow-base==1.13.0", "longtail; extra == 'bundles'"],
        ("langflow-base", "1.13.0"): ["shared<3"],
        ("shared", "1.0"): [],
    }
    others = {("shared", "2.0"): [], ("shared", "3.0"): [], ("longtail", "1.0"): ["shared"]}
    pins = ""
    for (name, version), requires in (stock | others).items():
        file = wheel(served / "public" / name, name, version, *requires)
        if (name, version) in stock:
            pins += f"{name}=={version} --hash=sha256:{artefacts.sha256(file)}\n"
    for name in ("kit", "site"):
        (tmp_path / name).mkdir()
    (tmp_path / "kit" / LOCK).write_text(pins)
    monkeypatch.setattr(langflow, "LOCKS", tmp_path / "kit")
    monkeypatch.setattr(langflow, "ADDED", ())
    monkeypatch.setattr(artefacts, "DIRECTORY", tmp_path / "artefacts")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Indexes, directory=str(served))) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        for name in ("ANSIBLE_INVENTORY", "ANSIBLE_VAULT_PASSWORD_FILE", "UV_INDEX"):
            monkeypatch.delenv(name, raising=False)
        monkeypatch.setenv("UV_DEFAULT_INDEX", f"{url}/public")
        monkeypatch.setenv("UV_NO_CACHE", "1")
        monkeypatch.setenv("UV_NO_CONFIG", "1")
        # Without a cache, uv starts every Python on PATH in each run, and then tries to download one.
        monkeypatch.setenv("PATH", os.defpath)
        monkeypatch.setenv("UV_PYTHON_DOWNLOADS", "never")
        made = Site(tmp_path / "site", served, url)
        made.want()
        yield made
        server.shutdown()


@pytest.fixture
def builds(monkeypatch: pytest.MonkeyPatch) -> list[dict[str, Any]]:
    """Arguments of each download; it fails and prints its environment."""
    calls = []

    @contextmanager
    def pinned_pip(_: Path, environment: dict[str, str]) -> Iterator[Any]:
        def download(pins: list[lock.Pin], *others: Any) -> None:
            versions = {pin.name: pin.version for pin in pins}
            calls.append({"pins": versions, "local": others[-1], "environment": environment})
            raise BuildError(str(environment))

        yield SimpleNamespace(download=download)

    monkeypatch.setattr(wheels, "pinned_pip", pinned_pip)
    return calls


def test_extras_wheels_and_a_private_index_reach_lock_and_build(
    site: Site, builds: list[dict[str, Any]]
) -> None:
    local = wheel(site.directory / ".wheels", "acme-tools", "1.0+site", "inhouse")
    wheel(site.served / "private/inhouse", "inhouse", "4.0")
    index = {"url": f"{site.url}/private", "username": "ops", "password": "{{ vault_password }}"}
    site.want(
        *("langflow[bundles]", f".wheels/{local.name}"),
        langflow_extra_indexes=[index],
        vault_password=PASSWORD,
    )
    pins = site.lock()
    assert (pins["longtail"], pins["inhouse"], pins["acme-tools"]) == ("1.0", "4.0", "1.0+site")
    assert pins["shared"] == "1.0", "the kit's pin is preferred"
    text = (site.directory / LOCK).read_text()
    assert f"--hash=sha256:{artefacts.sha256(local)}" in text
    assert not [word for word in ("s3cret", "127.0.0.1", str(site.directory)) if word in text]

    output = site.run("build", "--only=langflow").output
    (build,) = builds
    assert build["pins"] == pins
    assert build["local"] == (local,)
    assert "://ops:s3cret%2Fp%40ss@127.0.0.1" in build["environment"]["PIP_EXTRA_INDEX_URL"]
    assert "ops:****@" in output and "s3cret" not in output


def test_a_sites_lock_has_the_libraries_of_the_document_reader(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(langflow, "ADDED", ("longtail",))
    site.want("shared")
    assert site.lock()["longtail"] == "1.0"


def test_locking_again_changes_only_what_it_must(site: Site) -> None:
    site.want("longtail")
    site.lock()
    before = (site.directory / LOCK).read_text()
    wheel(site.served / "public/longtail", "longtail", "2.0", "shared>=2")
    site.lock()
    assert (site.directory / LOCK).read_text() == before
    site.want("longtail>=2")
    assert "shared 1.0 -> 2.0" in site.run("lock").output


def test_a_conflict_gives_the_reason_and_keeps_the_lock(site: Site) -> None:
    site.want("longtail")
    site.lock()
    before = (site.directory / LOCK).read_text()
    site.want("shared==3.0")
    result = site.run("lock")
    assert result.exit_code == 1 and "shared<3" in result.output
    assert (site.directory / LOCK).read_text() == before


def test_preflight_refuses_a_missing_or_stale_lock(site: Site) -> None:
    local = str(wheel(site.directory.parent, "acme", "1.0"))

    def found(*requirements: str) -> str:
        settings = {
            "langflow_version": "1.13.0",
            "langflow_requirements": requirements,
            "langflow_lock_directory": str(site.directory),
        }
        seen = {"os": {"codename": "trixie"}, "langflow_releases": []}
        node: Any = SimpleNamespace(node=settings, seen=seen)
        (problem,) = bundle_problems([node])
        return f"{problem.reason}: {problem.fix}"

    command = f"run `langflow-ha bundle lock -i {site.directory} --version 1.13.0`"
    assert found(local).endswith(f"is missing: {command}")
    site.want(local)
    site.lock()
    assert f"bundle build -i {site.directory}" in found(local)
    assert found(local, "longtail").endswith(f"stale (it lacks longtail): {command}")
    wheel(site.directory.parent, "acme", "1.0", "shared")
    assert "it lacks acme-1.0-py3-none-any.whl" in found(local)
    site.lock()
    assert "bundle build" in found(local)
    assert f"--hash=sha256:{artefacts.sha256(Path(local))}" in (site.directory / LOCK).read_text()
    with langflow.lock_file("debian13").open("a") as kit:
        kit.write("# a newer kit\n")
    assert "it lacks the kit's lock" in found(local)


def test_archive_and_upgrade_use_the_sites_bundle(site: Site) -> None:
    site.want("longtail")
    assert "is missing" in site.run("migrations", "abc").output
    site.lock()
    name = f"langflow-1.13.0-{artefacts.sha256(site.directory / LOCK)[:12]}-cp313-x86_64.tar"
    assert name in site.run("migrations", "abc").output
    parts: Any = ("kit", ("debian13",), ("debian13",), ("langflow",), ("1.13.0",))
    plan = archive.Plan(*parts, site=inventories.read(site.directory)[1])
    assert [file.name for _, file, _ in plan.files()] == [name]
    assert plan.site_locks() == [site.directory / LOCK]
    assert plan.stem != archive.Plan(*parts).stem


def test_ansible_inventory_is_used_only_if_the_site_has_extra_packages(
    site: Site, builds: list[dict[str, Any]], monkeypatch: pytest.MonkeyPatch
) -> None:
    def built_from(inventory: Path) -> Any:
        monkeypatch.setenv("ANSIBLE_INVENTORY", str(inventory))
        CliRunner().invoke(app, ["build", "--only=langflow"])
        return builds.pop()["pins"]

    site.want(langflow_version="1.12.8")
    assert built_from(site.directory) == pinned(langflow.lock_file("debian13"))
    assert built_from(site.directory / "absent") == pinned(langflow.lock_file("debian13"))
    site.want("longtail")
    site.lock()
    assert built_from(site.directory) == pinned(site.directory / LOCK)

    made = []
    monkeypatch.setattr(langflow, "make_lock", lambda *arguments: made.append(arguments[:3]))
    CliRunner().invoke(app, ["lock", "--version=1.13.1", "--before=2026-12-01", "--os=debian13"])
    assert made == [("debian13", "1.13.1", "2026-12-01")]


def publish(site: Site, version: str, *requires: str) -> Path:
    """Put a release on the index, and return where the site's lock of it belongs."""
    wheel(site.served / "public/langflow", "langflow", version, f"langflow-base>={version}")
    wheel(site.served / "public/langflow-base", "langflow-base", version, "shared", *requires)
    return site.directory / f"requirements-{version}-cp313-stock.txt"


def pinned(file: Path) -> dict[str, str]:
    return {pin.name: pin.version for pin in lock.parse(file.read_text())}


def test_a_new_release_starts_from_the_nearest_pins(site: Site) -> None:
    candidate = publish(site, "1.13.1rc0")
    publish(site, "1.13.2", "shared==2.0")
    later = publish(site, "1.13.10")
    for version in ("1.13.2", "1.13.10", "1.13.1rc0"):
        assert site.run("lock", f"--version={version}", "--pre").exit_code == 0
    assert list(pinned(candidate).values()) == ["1.13.1rc0", "1.13.1rc0", "1.0"]
    assert pinned(later)["shared"] == "2.0"
    assert langflow.locked_versions() == ["1.13.0"]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--version=1.13.1rc0", "add --pre"),
        ("--version=../1.13.1", "give an exact version"),
        ("--version=1.13.01", "give an exact version"),
        ("--version=1.13.1 --before=20261201", "give a date"),
        ("--version=1.13.7", "No lock was changed"),
        ("--version=1.12.8", "warning: LangFlow 1.12.8 has known critical flaws"),
    ],
)
def test_a_refused_release_leaves_no_lock(site: Site, options: str, message: str) -> None:
    result = site.run("lock", *options.split())
    assert result.exit_code == 1 and message in result.output
    assert [file.name for file in site.directory.iterdir()] == ["hosts.yml"]


def test_an_installed_kit_locks_as_of_a_date_beside_the_inventory(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    resolve = langflow.run_resolver

    def undated(command: list[str], *more: Any) -> str:
        # This index has no upload times.
        command.remove("--exclude-newer")
        command.remove("2026-12-01T00:00:00Z")
        return resolve(command, *more)

    monkeypatch.setattr(langflow, "run_resolver", undated)
    monkeypatch.setattr(cli, "INSTALLED", True)
    monkeypatch.setenv("ANSIBLE_INVENTORY", str(site.directory))
    own = publish(site, "1.13.1")
    CliRunner().invoke(app, ["lock", "--version=1.13.1", "--before=2026-12-01", "--os=debian13"])
    assert pinned(own)["langflow"] == "1.13.1"


@pytest.mark.parametrize("packages", [(), ("longtail",)])
def test_a_later_kit_does_not_change_the_sites_release(
    site: Site, packages: tuple[str, ...]
) -> None:
    site.want(*packages)
    own = publish(site, "1.13.1")
    site.run("lock", "--version=1.13.1")
    settings = inventories.read(site.directory)[1]
    release = langflow.release("debian13", "1.13.1", settings)
    node: Any = SimpleNamespace(
        node={
            "langflow_version": "1.13.1",
            "langflow_requirements": packages,
            "langflow_lock_directory": str(site.directory),
        },
        seen={"os": {"codename": "trixie"}, "langflow_releases": [release]},
    )
    assert bundle_problems([node]) == []
    langflow.lock_file("debian13", "1.13.1").write_text("# other pins\n")
    assert f"keeping {own}" in site.run("lock", "--version=1.13.1").output
    assert bundle_problems([node]) == []
    assert release in site.run("migrations", "abc", "--version=1.13.1").output
    plan = archive.Plan("kit", ("debian13",), (), ("langflow",), ("1.13.1",), site=settings)
    archive.check_locks(plan)
    assert set(plan.site_locks()) == set(site.directory.glob("requirements-*.txt"))


def test_prepare_locks_builds_and_runs_the_playbook(
    site: Site, builds: list[dict[str, Any]], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    stub, called = tmp_path / "ansible-playbook", tmp_path / "called"
    stub.write_text(f'#!/bin/sh\necho "$@" >{called}\nexit 4\n')
    stub.chmod(0o755)
    monkeypatch.setattr(playbook, "sys", SimpleNamespace(executable=tmp_path / "python"))
    monkeypatch.setattr(artefacts, "DIRECTORY", tmp_path / "new/artefacts")
    site.want("longtail")
    site.lock()
    wheel(site.served / "public/longtail", "longtail", "2.0")
    publish(site, "1.13.1rc0")
    command = ["prepare", f"-i{site.directory}", "--version=1.13.1rc0", "--pre", "--", "-v"]

    assert CliRunner().invoke(app, command).exit_code == 1 and not called.exists()
    pins = builds[0]["pins"]
    assert (pins["langflow"], pins["longtail"]) == ("1.13.1rc0", "1.0")

    monkeypatch.setattr(langflow, "build", lambda *_: None)
    result = CliRunner().invoke(app, command)
    assert result.exit_code == 4 and "resolving" not in result.output
    assert "warning" not in result.output
    assert called.read_text().split() == [
        f"{ROOT}/playbooks/upgrade_prepare.yml",
        f"--inventory={site.directory}",
        "-v",
        "--extra-vars=langflow_version=1.13.1rc0",
    ]

    called.unlink()
    command.insert(1, "--test")
    monkeypatch.setattr(core_tests, "TESTS", tmp_path / "rig")
    result = CliRunner().invoke(app, command)
    assert result.exit_code == 1 and "from a checkout" in result.output
    core_tests.TESTS.mkdir()
    for version, code in (("1.13.0", 1), ("1.13.1rc0", 4)):
        assert not called.exists()
        (core_tests.TESTS / "test_release.py").write_text(
            "import os, pytest\n@pytest.mark.core\n"
            f"def test_core(): assert os.environ['RIG_RELEASE'] == {version!r}\n"
            "def test_other(): assert False\n"
        )
        assert CliRunner().invoke(app, command).exit_code == code


@pytest.mark.parametrize(
    ("requirements", "indexes", "message"),
    [
        ({"docling": "2"}, [], "is not a list"),
        (["--no-deps"], [], "write a name"),
        (["a @ https://ops:s3cret@example.org/a.zip"], [], "has a URL"),
        (["a.whl"], [], "original name"),
        (["a-1-py3-none-any.whl"], [], "does not exist"),
        (["a"], ["https://ops:s3cret@example.org"], "give the key url"),
        (["a"], [{"url": "https://ops:s3cret@example.org"}], "move the credentials"),
        (["a"], [{"url": "http://example.org"}], "write url like"),
        (["a"], [{"url": "https://example.org", "password": "s3cret"}], "give both"),
    ],
)
def test_bad_settings_are_refused_without_showing_a_password(
    requirements: Any, indexes: Any, message: str, tmp_path: Path
) -> None:
    with pytest.raises(ValueError, match=message) as refused:
        site_packages.parse(tmp_path, requirements, indexes)
    preflight = shown(site_packages.REQUIREMENTS, requirements)
    preflight += shown(site_packages.INDEXES, indexes)
    assert "s3cret" not in f"{refused.value}{preflight}"


@pytest.mark.playbooks
def test_the_role_installs_the_sites_release_or_refuses_a_stale_lock(tmp_path: Path) -> None:
    own = site_packages.SitePackages(tmp_path, ("docling",))
    inputs = own.inputs(langflow.lock_file("debian13"))
    (tmp_path / LOCK).write_text("".join(f"{site_packages.INPUT}{line}\n" for line in inputs))
    (tmp_path / "play.yml").write_text(f"""
- hosts: localhost
  gather_facts: false
  vars:
    ansible_facts: {{distribution_major_version: "13"}}
    langflow_lock_directory: {tmp_path}
  tasks:
    - import_role: {{name: langflow, tasks_from: install}}
      when: langflow_extra_requirements != ['docling']
    - debug:
        msg: "{{{{ __langflow_bundle }}}}"
      vars: {{role_path: {ROOT}/roles/langflow}}
""")

    def run(requirement: str) -> str:
        wanted = json.dumps({site_packages.REQUIREMENTS: [requirement]})
        return said(run_playbook(tmp_path / "play.yml", "--check", "-e", wanted))

    assert langflow.bundle_file("debian13", site=own).name in run("docling")
    refused = run("other")
    assert "is stale (it lacks other; it was made with docling)" in refused and "ok=0" in refused


@pytest.mark.playbooks
def test_role_and_wiring_prefer_the_sites_stock_lock(tmp_path: Path) -> None:
    own = tmp_path / "requirements-1.12.8-cp313-stock.txt"
    own.write_text("# the site's pins\n")
    (tmp_path / "hosts.yml").write_text("langflow: {hosts: {n1: {ansible_connection: local}}}")
    (tmp_path / "play.yml").write_text(f"""
- hosts: langflow
  gather_facts: false
  vars_files:
    - {ROOT}/playbooks/group_vars/all/langflow.yml
  vars:
    ansible_facts: {{distribution_major_version: "13"}}
    langflow_version: 1.12.8
    __inventory_source: the-inventory
  tasks:
    - import_role: {{name: langflow, tasks_from: install}}
      when: false
    - langflow_site_lock: {{directory: {tmp_path}, requirements: [], system: debian13, version: 1.12.8}}
    - debug:
        msg: "{{{{ __langflow_release }}}}/{{{{ __packages_inventory }}}}"
""")
    output = said(run_playbook(tmp_path / "play.yml", "--check", "-i", str(tmp_path / "hosts.yml")))
    assert f"1.12.8-{artefacts.sha256(own)[:12]}/the-inventory" in output
    assert "CVE-2026-110186" in output
