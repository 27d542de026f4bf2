"""The patch package_records finds what `importlib.metadata` finds."""

import sys
from importlib import metadata
from types import SimpleNamespace

import pytest
from langflow_ha.inside.patches.package_records import manifest, providers


def test_each_installed_module_has_its_packages():
    found, expected = providers(), metadata.packages_distributions()
    modules = [name for name in expected if name.isidentifier()]
    assert len(modules) > 50
    assert {name: found.get(name) for name in modules} == {name: expected[name] for name in modules}


@pytest.mark.parametrize(
    ("record", "searched"),
    [
        ("a/__init__.py,,\n", False),
        ("a/extension.json,,\n", True),
        ("a/pyproject.toml,,\n", True),
        (None, True),
    ],
)
def test_only_a_package_that_may_list_a_manifest_is_searched(
    tmp_path, monkeypatch, record, searched
):
    plugins = SimpleNamespace(_editable_manifest_path=lambda _: "editable")
    monkeypatch.setitem(sys.modules, "lfx.extension.loader._plugins", plugins)
    if record:
        (tmp_path / "RECORD").write_text(record)
    found = manifest(lambda: "searched", metadata.Distribution.at(tmp_path))
    assert found == ("searched" if searched else "editable")
