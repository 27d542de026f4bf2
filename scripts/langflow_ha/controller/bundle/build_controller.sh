#!/bin/sh
# Downloads the controller's wheels to /out/wheels and verifies their hashes. It runs in a container of the controller's system,
# because the lock file's markers depend on the Python version.
set -eu
printf 'step %s\n' "wheels for $(python3 -V)"
apt-get install -y -q --no-install-recommends python3-venv >/dev/null
python3 -m venv /build
mkdir -p /out/wheels
/build/bin/python -m pip --disable-pip-version-check --quiet download --no-deps --require-hashes --only-binary :all: \
    --dest /out/wheels -r /in/lock.txt
