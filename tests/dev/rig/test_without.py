import pytest
from langflow_ha.dev.rig.without import judge


@pytest.mark.parametrize(
    ("summary", "guarded"),
    [
        ("F\nFAILED tests/rig/test_a.py::test_b - assert 1 == 2\n1 failed", True),
        ("E\nERROR tests/rig/test_a.py::test_b - RuntimeError: n1 has exited\n1 error", False),
        (".\n1 passed", False),
        ("300 deselected", False),
    ],
)
def test_only_a_failed_test_shows_that_a_patch_is_guarded(summary, guarded):
    assert judge(summary)[0] is guarded
