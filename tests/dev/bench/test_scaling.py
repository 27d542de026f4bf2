"""The rows `features` and `commands` name what is slower than stock LangFlow, and what grows faster than its input."""

import pytest
from langflow_ha.dev.bench import commands, features, scaling
from langflow_ha.dev.bench.scaling import Timing

FAST, SLOW = Timing("fast", (1, 10), (2, 40)), Timing("slow", (1, 11), (2, 10))


def test_one_slow_size_of_one_feature_misses_both_targets():
    assert scaling.judge_stock([FAST]).met and scaling.judge_growth([FAST], "features").met
    stock, growth = scaling.judge_stock([FAST, SLOW]), scaling.judge_growth([SLOW, FAST], "things")
    assert (stock.met, growth.met) == (False, False)
    assert stock.measured == "1 of 4 cases are; median ratio 0.50, worst 1.10: slow"
    assert growth.measured == "at most 11.0 times as long for 10 times the input: slow"


def test_only_a_table_with_a_baseline_has_ratios():
    assert scaling.table([FAST], "feature")[1] == [
        "fast",
        "1.00 s",
        "10.00 s",
        "10.0",
        "0.50",
        "0.25",
    ]
    assert [len(line) for line in scaling.table([Timing("alone", (1, 2))], "command")] == [4, 4]


def test_each_side_is_timed_at_both_sizes_without_its_first_turn(monkeypatch):
    first = set()

    def timed(work):
        (side, size), warm = work(), work in first
        first.add(work)
        return side * size if warm else 1000, True

    monkeypatch.setattr(features, "timed", timed)
    monkeypatch.setattr(features, "ROUNDS", 1)
    feature = features.Feature("list {} things", 3, lambda side, size: lambda: (side, size))
    assert features.measure(1, 2, [feature]) == [Timing("list 3 things", (3, 30), (6, 60))]


def test_work_without_its_effect_gives_no_figure():
    feature = features.Feature("list {} things", 3, lambda side, _: lambda: side == "kit")
    with pytest.raises(RuntimeError, match="no effect: list 3 things"):
        features.measure("kit", "stock", [feature])


@pytest.mark.parametrize(
    ("imported", "listed", "met"), [(30, 3, [True, True]), (31, 3.1, [False, False])]
)
def test_the_limits_of_an_import_and_of_the_list_of_backups(imported, listed, met):
    timings = [Timing("`users import`", (5, imported)), Timing("`backup list`", (1, listed))]
    assert [target.met for target in commands.judge(timings, hash_s=0.1)[1:]] == met
