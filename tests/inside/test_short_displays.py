"""The beginning of a value fills what LangFlow shows of it."""

import random

import pytest
import yaml
from langflow_ha.inside.patches.short_displays import beginning

ROOM = 300


def made(chance, depth=0):
    kind = chance.choice(
        [dict, list] if not depth else [dict, list, str, int] if depth < 3 else [str, int]
    )
    if kind in (str, int):
        return "x" * chance.randrange(40) if kind is str else chance.randrange(1000)
    values = {
        f"k{chance.randrange(99)}": made(chance, depth + 1) for _ in range(chance.randrange(20))
    }
    return values if kind is dict else list(values.values())


@pytest.mark.parametrize("seed", range(30))
def test_the_shown_text_is_the_same_and_the_rest_is_short(seed):
    value = made(random.Random(seed))
    short = yaml.dump(beginning(value, ROOM)[0])
    assert short[:ROOM] == yaml.dump(value)[:ROOM] and len(short) < 12 * ROOM
