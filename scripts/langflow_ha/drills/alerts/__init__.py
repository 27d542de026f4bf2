"""`langflow-ha drill alerts`: trigger each alert and verify its firing and resolved notifications.

`catalogue.py` lists the causes and their expected alerts. `faults.py` and `traffic.py` inject the causes. `alertmanager.py` and `receivers.py`
receive the notifications, `judge.py` evaluates them, and `alarms.py` runs the drill.
"""
