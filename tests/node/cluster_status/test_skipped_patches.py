from datetime import UTC, datetime

from langflow_ha.inside.core import hook
from langflow_ha.node.cluster_status.decide import warnings
from langflow_ha.node.cluster_status.report import node_status
from langflow_ha.node.health_agent import report


def test_a_patch_that_langflow_skips_is_a_warning(tmp_path, monkeypatch):
    def shown():
        sections = {"langflow": {"ready": True}, "skipped_patches": report._skipped_patches()}
        return warnings([node_status("n1", frozenset({"langflow"}), sections, datetime.now(UTC))])

    monkeypatch.setattr(report, "_RUN", tmp_path)
    assert shown() == []
    for unit in ("langflow", "langflow@sales"):
        (tmp_path / unit).mkdir()
        monkeypatch.setenv("RUNTIME_DIRECTORY", str(tmp_path / unit))
        hook.skip("sql_drivers", "it does not fit")
    (warning,) = shown()
    assert warning.startswith("n1: LangFlow runs without the patch sql_drivers")
