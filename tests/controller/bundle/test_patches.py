"""The bundle build checks the patches against the bundle's wheels."""

from __future__ import annotations

import zipfile

import pytest
from langflow_ha.controller.bundle import artefacts, langflow, steps
from langflow_ha.inside.core import patch


@pytest.fixture
def build(tmp_path, monkeypatch):
    def download(output, *_):
        (output / "wheels").mkdir()
        for name, file in (("langflow", "version.py"), ("langflow_base", "server.py")):
            with zipfile.ZipFile(output / f"wheels/{name}-1.13.0-py3-none-any.whl", "w") as wheel:
                wheel.writestr(f"langflow/{file}", "def load(app): pass")

    def build(kind, need):
        one = patch.Patch(
            target="langflow.server", needs=(need,), kind=kind, reason="", name="mine"
        )
        monkeypatch.setattr(patch, "discover", lambda: [one])
        lines = []
        return langflow.build("debian13", lines.append), "\n".join(lines)

    monkeypatch.setattr(artefacts, "DIRECTORY", tmp_path)
    monkeypatch.setattr(langflow, "download", download)
    monkeypatch.setattr(langflow, "assemble", lambda *_: [])
    return build


def test_a_missing_security_target_leaves_no_bundle(build, tmp_path):
    with pytest.raises(steps.BuildError, match=r"needs langflow\.server:serve"):
        build("security", "serve")
    assert list(tmp_path.iterdir()) == []


def test_a_missing_speed_up_is_reported(build):
    bundle, printed = build("speed", "serve")
    assert artefacts.is_sealed(bundle) and "skipped: the speed patch" in printed


def test_an_existing_bundle_is_checked_against_changed_patches_and_kept(build):
    bundle, _ = build("correctness", "load(app)")
    with pytest.raises(steps.BuildError, match=r"load\(application\)"):
        build("correctness", "load(application)")
    assert artefacts.is_sealed(bundle)


def test_a_function_that_no_tested_release_has_is_a_warning(build):
    bundle, printed = build("security", "load(app)")
    assert artefacts.is_sealed(bundle)
    assert "warning: langflow.server:load differs from all tested releases" in printed
    assert "check the patch mine" in printed
