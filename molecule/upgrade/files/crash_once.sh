#!/bin/sh
# crash_once.sh VERSION: returns at once; LangFlow on this node is killed when that version has been in traffic for a while.
set -eu
systemd-run --collect --property=RuntimeMaxSec=30min sh -c "
    until readlink /opt/langflow/current | grep -qF $1 && curl -sf 127.0.0.1:8404/whole; do sleep 2; done
    sleep 60
    systemctl kill --signal=KILL langflow"
