#!/bin/sh
# Runs in a container of the target system. Downloads the lock file's wheels to /out/wheels and verifies their hashes.
# /in/lock.txt and /in/build.txt are hash-locked; nothing else is taken from the index. /in/wheels has a site's local wheels.
set -eu
step() { printf 'step %s\n' "$*"; }

step "Python $(python3 -c 'import platform; print(platform.python_version())')"
apt-get install -y -q --no-install-recommends python3-venv >/dev/null
python3 -m venv /build
pip="/build/bin/python -m pip --disable-pip-version-check --quiet"
step "build tools"
$pip install --no-deps --require-hashes --only-binary :all: -r /in/build.txt
mkdir -p /in/wheels /out/wheels
step "download"
# --no-build-isolation: a source package must not pull build tools that no hash covers.
$pip download --no-deps --require-hashes --no-build-isolation --no-input --find-links /in/wheels --dest /out/wheels -r /in/lock.txt
SOURCE_DATE_EPOCH=1704067200
export SOURCE_DATE_EPOCH
for archive in /out/wheels/*.tar.gz /out/wheels/*.zip; do
    [ -e "$archive" ] || continue
    step "build $(basename "$archive")"
    $pip wheel --no-deps --no-index --no-build-isolation --no-cache-dir --wheel-dir /out/wheels "$archive"
    rm "$archive"
done
cp /build/bin/uv /out/uv
step "bytecode"
# Compiling here saves every node two minutes of CPU time. Python does not compare the bytecode with the source, because an
# installed release is never edited.
/build/bin/uv --quiet --no-config venv --python /usr/bin/python3 /release
/build/bin/uv --quiet --no-config pip install --python /release/bin/python --offline --no-deps /out/wheels/*.whl
cd /release/lib/python3*/site-packages
# The packages' own tests are a seventh of the code. Exit code 1 means that some file, such as a template, is not valid Python.
python3 -W ignore -m compileall -qq -j 0 --invalidation-mode unchecked-hash -x /tests/ "$PWD" || [ $? = 1 ]
test -d langflow/__pycache__
find . -name '*.pyc' -print0 | sort -z |
    tar --create --use-compress-program 'gzip --fast' --null --files-from - --file /out/bytecode.tar.gz
