"""The depth of JSON is found without parsing it, however the text is cut into pieces."""

import json
import random

import pytest
from langflow_ha.inside.web.nesting import LIMIT, Nesting, too_deep


@pytest.mark.parametrize("levels", [LIMIT - 1, LIMIT, LIMIT + 1])
def test_only_brackets_outside_strings_count(levels):
    chance = random.Random(levels)

    def word():
        return "".join(chance.choices('[]{}"\\né報', k=chance.randrange(6)))

    for _ in range(100):
        value = word()
        for _ in range(levels):
            value = chance.choice([[word(), value, word()], {word(): value}])
        text = "\ufeff \n" + json.dumps(value, ensure_ascii=chance.random() < 0.5)
        nesting, size = Nesting(), chance.choice([1, 2, 3, 50, len(text)])
        for start in range(0, len(text), size):
            nesting.feed(text[start : start + size])
        assert nesting.too_deep == (levels > LIMIT), (text, size)


def test_a_deep_part_is_found_at_the_end_of_a_large_text():
    wide = "[" + '{"a": [1, "]"]},' * 100_000
    assert not too_deep(wide + "[" * (LIMIT - 1))
    assert too_deep(wide + "[" * LIMIT)


@pytest.mark.parametrize("start", ["log", "[INFO] ", '"'])
def test_other_text_may_have_any_brackets(start):
    assert not too_deep(start + "\x1b[0m" * 1000)
