"""`langflow-ha bundle sbom`."""

import json

from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator
from langflow_ha.cli import app
from langflow_ha.controller.bundle import artefacts, langflow, lock, sbom
from typer.testing import CliRunner

PRINTED = """\
/a: go/b: go1.24.4
\tpath\texample.org/store
\tmod\texample.org/store\t(devel)\t
\tdep\texample.org/x/net\tv0.2.0\th1:a=
\tdep\texample.org/old\tv1.0.0
\t=>\texample.org/Fork\tv1.1.0\th1:b=
\t
\tbuild\t-trimpath=true
"""


def test_a_go_program_has_its_compiler_and_the_modules_that_replace_others():
    assert [str(module) for module in sbom.go_modules(PRINTED, "v3.0.0")] == [
        "pkg:golang/stdlib@1.24.4",
        "pkg:golang/example.org/store@v3.0.0",
        "pkg:golang/example.org/x/net@v0.2.0",
        "pkg:golang/example.org/Fork@v1.1.0",
    ]


def test_a_module_of_two_programs_is_listed_once():
    modules = sbom.go_modules(PRINTED)
    found = json.loads(sbom.document({"a": modules, "b": modules[:1]}))
    needs = {each["ref"]: each.get("dependsOn") for each in found["dependencies"]}
    assert len(found["components"]) == len(modules) + 2
    assert (needs["langflow-ha"], needs["b"]) == (["a", "b"], ["pkg:golang/stdlib@1.24.4"])


def test_every_package_of_the_lock_is_in_a_valid_document(tmp_path, monkeypatch):
    monkeypatch.setattr(artefacts, "DIRECTORY", tmp_path)
    result = CliRunner().invoke(app, ["bundle", "sbom", "--os", "debian12"], catch_exceptions=False)
    assert JsonStrictValidator(SchemaVersion.V1_6).validate_str(result.stdout) is None
    listed = {(c["name"], c.get("version")) for c in json.loads(result.stdout)["components"]}
    pins = lock.parse(langflow.lock_file("debian12").read_text())
    assert listed == {("langflow", None), *((pin.name, pin.version) for pin in pins)}
    assert "minio is not built" in result.stderr
