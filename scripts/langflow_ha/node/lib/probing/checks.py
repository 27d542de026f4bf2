"""Names of the health agent's checks, as its status, metrics and journal show them."""

from __future__ import annotations

HAPROXY, USABLE, LANGFLOW, SHARE = "haproxy", "usable", "langflow", "share"
WHOLE, MEMORY, WORK, RESTARTS = "whole", "memory", "work", "restarts"
ACTIVITY = "activity"
PEER, TIE_BREAKER = "peer:", "tie:"
