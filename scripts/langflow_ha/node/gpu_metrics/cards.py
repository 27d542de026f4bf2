"""Pure functions that parse `nvidia-smi` output and turn it into metrics."""

from __future__ import annotations

import csv
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from langflow_ha.node.lib.prometheus import gauge, metric

PREFIX = "langflow_ha_gpu"


@dataclass(frozen=True, slots=True)
class Metric:
    """A GPU metric; `factor` converts from the unit of `nvidia-smi`."""

    name: str
    kind: str
    factor: float
    text: str


_WHO = ("index", "uuid", "name")
_METRICS = {
    "utilization.gpu [%]": Metric(
        "utilization_ratio", "gauge", 0.01, "Share of the last sample period with the GPU busy."
    ),
    "memory.used [MiB]": Metric("memory_used_bytes", "gauge", 2**20, "Memory in use."),
    "memory.total [MiB]": Metric("memory_total_bytes", "gauge", 2**20, "Total GPU memory."),
    "temperature.gpu": Metric("temperature_celsius", "gauge", 1, "Temperature of the core."),
    "power.draw [W]": Metric("power_watts", "gauge", 1, "Power drawn."),
    "enforced.power.limit [W]": Metric(
        "power_limit_watts", "gauge", 1, "Power limit that the GPU enforces."
    ),
    "ecc.errors.corrected.volatile.total": Metric(
        "corrected_errors_total", "counter", 1, "Corrected ECC memory errors."
    ),
    "ecc.errors.uncorrected.volatile.total": Metric(
        "uncorrected_errors_total", "counter", 1, "Uncorrected ECC memory errors."
    ),
}
"""Keyed by column title including the unit, because NVIDIA does not guarantee a stable output format."""
_TITLES = (*_WHO, *_METRICS)
QUERY = ",".join(title.split()[0] for title in _TITLES)


@dataclass(frozen=True, slots=True)
class Card:
    """A GPU's identity; the index can change after a reboot, but the UUID cannot."""

    index: str
    uuid: str
    model: str


Answer = Mapping[Card, Mapping[str, float]]
"""Each card's values by metric name; empty for a card that reports none."""


def parse(text: str) -> Answer:
    """Read `nvidia-smi --query-gpu=QUERY --format=csv,nounits`. Raises `ValueError` for another form.

    A lost card prints error text instead of values. If the text also replaces its UUID, the card cannot be identified.
    """
    rows = list(csv.reader(text.splitlines(), skipinitialspace=True))
    if not rows or tuple(rows[0]) != _TITLES:
        raise ValueError(f"nvidia-smi: unexpected columns: {text[:200].strip()}")
    found = {}
    for row in rows[1:]:
        values = dict(zip(_TITLES, row, strict=False))
        if len(row) == len(_TITLES) and values["uuid"].startswith("GPU-"):
            found[Card(*row[: len(_WHO)])] = dict(_metrics(values))
    return found


def _metrics(values: Mapping[str, str]) -> Iterator[tuple[str, float]]:
    for title, spec in _METRICS.items():
        try:
            yield spec.name, float(values[title]) * spec.factor
        except ValueError:
            # "[N/A]", "[Not Supported]", "[GPU is lost]", "[GPU requires reset]", "[Unknown Error]"
            continue


def learn(known: Iterable[Card], answer: Answer) -> list[Card]:
    """Return every card ever seen on this node, each with its latest index and model."""
    cards = {card.uuid: card for card in (*known, *answer)}
    return sorted(cards.values(), key=lambda card: (card.index, card.uuid))


def lines(known: Iterable[Card], answer: Answer | None) -> Iterator[str]:
    """Yield the metrics; `answer` is None if `nvidia-smi` failed."""
    readings = answer or {}
    labels = {c: {"gpu": c.index, "uuid": c.uuid, "model": c.model} for c in (*known, *readings)}
    yield from gauge("gpu_readable", "1 if nvidia-smi responds.", int(answer is not None))
    up = [("", card_labels, int(bool(readings.get(card)))) for card, card_labels in labels.items()]
    yield from metric(f"{PREFIX}_up", "gauge", "1 if this known GPU responds; 0 if it is lost.", up)
    for spec in _METRICS.values():
        samples = [
            ("", labels[card], values[spec.name])
            for card, values in readings.items()
            if spec.name in values
        ]
        if samples:
            yield from metric(f"{PREFIX}_{spec.name}", spec.kind, spec.text, samples)
