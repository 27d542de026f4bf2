"""Files are written to a shared directory atomically."""

from __future__ import annotations

import asyncio
import importlib.util
import sys
from collections.abc import AsyncIterator
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import Any

import anyio
import pytest
from langflow_ha import ROOT

SCRIPT = ROOT / "scripts/langflow_ha/node/adopt/relocate.py"
FLOW = "0f8fad5b-d9cb-469f-a165-70867728950e"


class LocalStorageService:
    """A minimal fake of LangFlow's class."""

    def __init__(self, _session: object, settings: Any) -> None:
        self.data_dir = anyio.Path(settings.settings.config_dir)

    async def _validated_path(self, flow_id: str, file_name: str) -> anyio.Path:
        return self.data_dir / flow_id / file_name


class Settings(SimpleNamespace):
    def model_copy(self, update: dict[str, Any]) -> Settings:
        return Settings(**{**vars(self), **update})


@pytest.fixture
def script(monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    source = SimpleNamespace(settings=Settings(config_dir="/of/the/copy"), auth_settings=None)
    modules: dict[str, dict[str, Any]] = {
        "langflow.api.utils": {"file_relocation": SimpleNamespace()},
        "langflow.services.deps": {
            "get_session_service": lambda: None,
            "get_settings_service": lambda: source,
        },
        "langflow.services.settings.service": {
            "SettingsService": lambda settings, auth: SimpleNamespace(settings=settings)
        },
        "langflow.services.storage.local": {"LocalStorageService": LocalStorageService},
    }
    for name, content in modules.items():
        module = ModuleType(name)
        vars(module).update(content)
        monkeypatch.setitem(sys.modules, name, module)
    spec = importlib.util.spec_from_file_location("langflow_relocate", SCRIPT)
    assert spec and spec.loader
    loaded = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(loaded)
    return loaded


async def chunks(*content: bytes, cut_off: bool = False) -> AsyncIterator[bytes]:
    for part in content:
        yield part
    if cut_off:
        raise ConnectionError


def test_file_appears_only_when_completely_written(script: ModuleType, tmp_path: Path) -> None:
    share = script.shared_directory(str(tmp_path), "prefix", None)
    copied = tmp_path / FLOW / "a.txt"
    with pytest.raises(ConnectionError):
        asyncio.run(share.save_file_stream(FLOW, "a.txt", chunks(b"hal", cut_off=True)))
    assert not copied.exists()
    assert asyncio.run(share.save_file_stream(FLOW, "a.txt", chunks(b"who", b"le"))) == 5
    assert copied.read_bytes() == b"whole"
    assert [path.name for path in tmp_path.iterdir()] == [FLOW], (
        "the failed first attempt left a file behind"
    )
