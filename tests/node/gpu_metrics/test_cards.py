"""The output of nvidia-smi becomes metrics, and a missing GPU is detected."""

from __future__ import annotations

import pytest
from langflow_ha.node.gpu_metrics.cards import QUERY, learn, lines, parse

from tests.support.gpu_metrics import CONSUMER, LOST, NAMELESS, T4, TITLES, said

BOTH = parse(said(T4, CONSUMER))


def samples(*arguments: object) -> dict[str, float]:
    """Return the values, keyed by metric name and GPU index."""
    found = {}
    for line in lines(*arguments):  # type: ignore[arg-type]
        if not line.startswith("#"):
            name, value = line.rsplit(" ", 1)
            gpu = name.partition('gpu="')[2][:1]
            found[name.split("{")[0].removeprefix("langflow_ha_gpu_") + gpu] = float(value)
    return found


def test_values_are_converted_to_prometheus_base_units() -> None:
    values = samples(learn([], BOTH), BOTH)
    assert values["utilization_ratio0"] == pytest.approx(0.34)
    assert values["memory_used_bytes0"] == 13000 * 2**20
    assert values["memory_total_bytes1"] == 24564 * 2**20
    assert (values["temperature_celsius0"], values["power_watts0"]) == (61, 66.32)
    assert (values["corrected_errors_total0"], values["uncorrected_errors_total0"]) == (3, 0)
    assert (values["readable"], values["up0"], values["up1"]) == (1, 1, 1)


def test_values_that_a_gpu_does_not_support_are_omitted() -> None:
    values = samples(learn([], BOTH), BOTH)
    assert {"power_watts1", "corrected_errors_total1"} & set(values) == set()


@pytest.mark.parametrize("row", [[LOST], [NAMELESS], [], ["1, GPU-bb"]])
def test_a_lost_gpu_is_down_and_the_other_stays_up(row: list[str]) -> None:
    known = learn([], BOTH)
    answer = parse(said(T4, *row))
    values = samples(learn(known, answer), answer)
    assert (values["readable"], values["up0"], values["up1"]) == (1, 1, 0)
    assert "utilization_ratio1" not in values


def test_every_known_gpu_is_down_when_nvidia_smi_fails() -> None:
    assert samples(learn([], BOTH), None) == {"readable": 0, "up0": 0, "up1": 0}


def test_a_gpu_is_identified_by_its_uuid() -> None:
    """When the first GPU disappears, the second gets index 0."""
    answer = parse(said(CONSUMER.replace("1, ", "0, ", 1)))
    known = learn(learn([], BOTH), answer)
    assert [(card.index, card.uuid) for card in known] == [("0", "GPU-aaaa"), ("0", "GPU-bbbb")]


@pytest.mark.parametrize(
    "text",
    [
        "",
        "NVIDIA-SMI has failed because it couldn't communicate with the NVIDIA driver.\n",
        'Field "power.draw" is not a valid field to query.\n',
        said(T4).replace("[MiB]", "[GiB]"),
    ],
)
def test_output_with_unexpected_columns_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="columns"):
        parse(text)


def test_the_query_matches_the_parsed_columns() -> None:
    assert QUERY.split(",") == [title.split()[0] for title in TITLES.split(", ")]
