"""Which patches a release gets, judged by its source text."""

from dataclasses import replace

import pytest
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.targets import check

FILES = {
    "lfx/service.py": """
from a import b as c
from .other import helper
if TYPE_CHECKING: from a import Hint
try: import d.e
except ImportError: fallback = None
class Service:
    limit = 5
    @router.post("/run/{id:path}")
    async def run(self, job, *, user, **options): self.session = local = self.inherited
""",
    "lfx/other.py": "def helper(flow): pass",
}
PATCH = Patch(target="lfx.service", kind="security", reason="", name="mine")


def verdict(*patches, environment=None):
    return check(patches, "1.13.0", lambda name: FILES.get(name), environment)


def test_needs_are_found_only_where_they_exist_at_run_time():
    present = ["c", "d", "fallback", "Service.limit", "Service.session", "Service.run(user, job)"]
    present += ["helper(flow)", "lfx.other:helper", '"/run/{id:path}"']
    absent = ["b", "Hint", "run", "c(job)", "Service.local", "Service.inherited", "Service.run(id)"]
    absent += ["helper(job)", "lfx.gone:helper", '"/run"']
    assert [n for n in present + absent if verdict(replace(PATCH, needs=(n,))).usable] == present


def test_a_wrapper_declares_its_parameters_and_its_kind():
    async def fitting(call, job, options, *, through_options): ...
    async def renamed(call, job_id): ...
    def blocking(call, job): ...

    errors = [
        verdict(replace(PATCH, wraps={"Service.run": wrapper})).errors
        for wrapper in (fitting, renamed, blocking)
    ]
    assert list(map(len, errors)) == [0, 1, 1]
    assert "mine needs lfx.service:Service.run(job_id), which LangFlow 1.13.0 lacks" in errors[1][0]


def test_no_part_of_a_skipped_patch_is_used():
    part = replace(PATCH, kind="convenience")
    found = verdict(part, replace(part, needs=("gone",)))
    assert (found.usable, list(found.skipped), found.errors) == ([], ["mine"], [])


@pytest.mark.parametrize(
    ("environment", "skipped", "refused"), [(None, 1, 0), ({}, 0, 0), ({"SET": "1"}, 0, 1)]
)
def test_a_convenience_stops_only_the_sites_that_configure_it(environment, skipped, refused):
    patch = replace(PATCH, kind="convenience", setting="SET", needs=("gone",))
    found = verdict(patch, environment=environment)
    assert (found.usable, len(found.skipped), len(found.errors)) == ([], skipped, refused)


def test_a_patch_begins_and_ends_with_releases():
    patch = replace(PATCH, since="1.13", until=("1.13.1", "1.15.0"))
    releases = ["1.9.0", "1.13.0", "1.13.1rc0", "1.13.10", "1.14.0.dev7", "1.15.0"]
    assert list(filter(patch.is_for, releases)) == ["1.13.0", "1.14.0.dev7"]
