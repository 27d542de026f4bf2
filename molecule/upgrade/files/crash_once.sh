#!/bin/sh
# crash_once.sh VERSION: kill this node's LangFlow once that version has served traffic for a while. Returns immediately.
set -eu
systemd-run --collect --property=RuntimeMaxSec=30min sh -c "
    until readlink /opt/langflow/current | grep -qF $1 && curl -sf 127.0.0.1:8404/whole; do sleep 2; done
    sleep 60
    systemctl kill --signal=KILL langflow"
