"""A program that follows the manual of the last release still finds every name that it shows."""

from pathlib import Path

import pytest
import yaml

from tests.released.names import HAS

RECORD = yaml.safe_load(Path(__file__).with_name("names.yml").read_text("utf-8"))


@pytest.mark.parametrize("kind", HAS)
def test_the_documented_names_exist(kind):
    names, has = RECORD[kind].split(), HAS[kind]
    assert [name for name in names if not has(name)] == []
    assert not has(f"{names[0]}-of-no-release")
