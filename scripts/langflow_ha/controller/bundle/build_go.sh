#!/bin/sh
# Runs in a Debian 13 container. Compiles a Go module, verified by Go's checksum database, to /out/program.
# -trimpath and CGO_ENABLED=0 make the build reproducible.
set -eu
step() { printf 'step %s\n' "$*"; }

step "compiler"
apt-get install -y -q --no-install-recommends golang-go >/dev/null
# Go downloads and verifies a different TOOLCHAIN like any other module.
export GOPATH=/go GOCACHE=/tmp/gocache CGO_ENABLED=0 GOTOOLCHAIN="$TOOLCHAIN" GOFLAGS= GOOS=linux GOARCH=amd64
# With the default of 100, the compiler spends much of its time collecting garbage. The limit keeps small machines from swapping.
export GOGC=400 GOMEMLIMIT=1500MiB
if [ -d /in/module ]; then
    # The module is part of the kit, and its go.sum pins the dependencies.
    step "download and compile version $VERSION with $(go env GOVERSION) (minutes)"
    cd /in/module
    go build -mod=readonly -trimpath -buildvcs=false -ldflags "$LDFLAGS" -o /out/program "$PACKAGE"
else
    step "download and compile $PACKAGE@$VERSION with $(go env GOVERSION) (minutes)"
    GOBIN=/tmp/bin go install -trimpath -buildvcs=false -ldflags "$LDFLAGS" "$PACKAGE@$VERSION"
    mv /tmp/bin/* /out/program
fi
go env GOVERSION >/out/compiler
chmod -R u+w /go/pkg/mod 2>/dev/null || true
