"""Each patch but the speed-ups has a test on real LangFlow. `make test-patches` shows that it fails without the patch."""

import re

from langflow_ha import ROOT
from langflow_ha.inside.core.patch import discover


def test_each_patch_has_a_rig_test():
    tests = "".join(file.read_text("utf-8") for file in ROOT.glob("tests/rig/**/test_*.py"))
    marked = set(re.findall(r'pytest\.mark\.patch\((?:name=)?"(\w+)"\)', tests))
    assert {patch.name for patch in discover() if patch.kind != "speed"} <= marked
    assert marked <= {patch.name for patch in discover()}
