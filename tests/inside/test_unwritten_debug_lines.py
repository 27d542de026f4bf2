"""A method that loses its debug lines does all else as before."""

import asyncio
import traceback
from functools import wraps
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from langflow_ha.inside.patches.unwritten_debug_lines import apply

logger = AsyncMock()


@pytest.fixture
def graph():
    def patched(method):
        return wraps(method)(lambda *arguments: method(*arguments))

    class Graph:
        @patched
        async def _arun_legacy(self, outputs, *, factor=2):
            for output in outputs:
                await logger.adebug(f"Run outputs: {output}")
            await logger.aerror("kept")
            return len(outputs) * factor

        async def _execute_tasks(self):
            await logger.adebug("Vertex")
            raise LookupError

    logger.reset_mock()
    return Graph


@pytest.mark.parametrize(("level", "lines"), [("info", 0), ("DEBUG", 3)])
def test_only_the_level_debug_keeps_the_lines(graph, monkeypatch, level, lines):
    monkeypatch.setenv("LANGFLOW_LOG_LEVEL", level)
    apply(SimpleNamespace(Graph=graph))
    assert asyncio.run(graph()._arun_legacy("abc")) == 6
    assert (logger.adebug.await_count, logger.aerror.await_count) == (lines, 1)


def test_a_traceback_names_the_line_that_failed(graph, monkeypatch):
    monkeypatch.setenv("LANGFLOW_LOG_LEVEL", "info")
    apply(SimpleNamespace(Graph=graph))
    with pytest.raises(LookupError) as failure:
        asyncio.run(graph()._execute_tasks())
    assert traceback.extract_tb(failure.tb)[-1].line == "raise LookupError"
    logger.adebug.assert_not_awaited()
