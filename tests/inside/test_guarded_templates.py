"""A guarded template gives what Python's own formatting gives, or a refusal. The rig tests the components."""

from datetime import date

import pytest
from langflow_ha.inside.components.templates import guarded, guarded_code

VALUES = {"a": "text", "n": 1234.5, "d": {"x.y": [7], "k": "v"}, "day": date(2027, 1, 8), "w": 9}
VALUES |= {"self": 1, "two words": 2, "huge": 10**10}


@pytest.mark.parametrize(
    "template",
    [
        "{a} {{a.b}} {a!r}",
        "{d[k]} {d[x.y][0]}",
        "{n:*>12,.2f} {a:>{w}}",
        "{day:%d.%m.%Y} {self} {two words}",
    ],
)
def test_fields_keys_indexes_and_formats_work(template):
    assert guarded(template).format(**VALUES) == template.format(**VALUES)
    assert guarded(template).format_map(VALUES) == template.format(**VALUES)


@pytest.mark.parametrize("template", ["{a.upper}", "{d[k].upper}", "{a:{w.real}}", "{d[[].x[]}"])
def test_an_attribute_is_refused(template):
    with pytest.raises(ValueError, match="a dot reads an attribute"):
        guarded(template).format(**VALUES)


@pytest.mark.parametrize("template", ["{a:>9999999999}", "{n:.99999f}", "{a:{huge}}", "{a:٩٩٩٩٩}"])
def test_a_huge_width_is_refused(template):
    with pytest.raises(ValueError, match="at most 10000"):
        guarded(template).format_map(VALUES)


def test_code_keeps_its_own_templates_and_other_objects_methods():
    code = """
import string
OWN = "{0.imag}"
def own(): return OWN.format(2j) + string.Formatter().format("{0}", "!")
def given(text): return (text or "").format(2j)
"""
    scope = {}
    exec(guarded_code(code), scope)
    assert (scope["own"](), scope["given"]("{0}")) == ("2.0!", "2j")
    with pytest.raises(ValueError, match="a dot reads an attribute"):
        scope["given"]("{0.real}")
