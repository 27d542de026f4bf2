"""Which changes to a needed function the bundle build reports."""

import pytest
from langflow_ha.controller.bundle import digests
from langflow_ha.dev.rig.digests import TESTED
from langflow_ha.inside.core.patch import Patch, discover

SOURCE = "class A:\n  def run(self, n=0):\n    return f'{n:>{n}} é'\n"
PATCH = Patch(target="lfx.a", needs=("A.run(n)", "helper"), kind="security", reason="")


def release(source=SOURCE, helper="def work(): pass"):
    files = {"lfx/a.py": f"from lfx.b import work as helper\n{source}", "lfx/b.py": helper}
    return lambda name: files[name].encode() if name in files else None


def changed(**files):
    known = digests.of_release(digests.needed([PATCH]), release())
    found = digests.changes([PATCH], release(**files), {n: {"1": d} for n, d in known.items()})
    return [line.split()[0] for line in found]


def test_comments_docstrings_and_layout_are_no_change():
    source = SOURCE.replace("n=0):", "n = 0,\n  ):  # why\n    'Text.'\n") + "  def other(): pass"
    assert changed(source=source) == []


@pytest.mark.parametrize(("old", "new"), [("=0", "=None"), ("=0", "=False"), ("é", "e")])
def test_changed_code_is_named(old, new):
    assert changed(source=SOURCE.replace(old, new)) == ["lfx.a:A.run"]


def test_an_imported_function_is_compared_where_it_is_defined():
    assert changed(helper="async def work(): pass") == ["lfx.a:helper"]


def test_the_stored_digests_are_current():
    stored = digests.stored()
    assert stored.keys() == digests.needed(discover()).keys(), "run `make digests`"
    assert {version for of in stored.values() for version in of} == set(TESTED)
