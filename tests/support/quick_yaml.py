"""Parses each long YAML text once, with libyaml. Tests read the roles' files thousands of times."""

from __future__ import annotations

import pickle
from contextlib import suppress
from functools import lru_cache

import yaml

LONG = 1000
"""Shorter texts, such as a test's bad input, keep the parser that the code asks for."""
_load = yaml.load


@lru_cache(maxsize=2048)
def _pickled(text: str) -> bytes:
    return pickle.dumps(_load(text, yaml.CSafeLoader))


def load(stream, Loader):  # noqa: N803 - PyYAML's name
    """Replace `yaml.load`. Each caller gets its own copy, and errors come from the requested parser."""
    if Loader in (yaml.SafeLoader, yaml.CSafeLoader) and type(stream) is str and len(stream) > LONG:
        with suppress(yaml.YAMLError, UnicodeError):
            return pickle.loads(_pickled(stream))
    return _load(stream, Loader)
