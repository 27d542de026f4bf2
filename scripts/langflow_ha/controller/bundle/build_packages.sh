#!/bin/sh
# Runs in a container of the target system. Writes $PACKAGES and their dependencies to /out/repository, as a signed flat repository.
# Dependencies are resolved for a machine with no packages, so the repository works for any minimal installation.
set -eu
step() { printf 'step %s\n' "$*"; }

step "package lists"
apt-get update -q >/dev/null
apt-get install -y -q --no-install-recommends apt-utils gpg gpg-agent >/dev/null
step "download"
mkdir -p /out/repository /tmp/archives/partial
: >/tmp/status
extra=$(find /in/extra -name '*.deb' 2>/dev/null || true)
# shellcheck disable=SC2086 # package and file names contain no spaces
apt-get install -y -q --no-install-recommends --download-only -o APT::Sandbox::User=root \
    -o Dir::State::status=/tmp/status -o Dir::Cache::archives=/tmp/archives $PACKAGES $extra >/dev/null
cd /out/repository
for file in /tmp/archives/*.deb $extra; do
    # Drop the epoch, as Debian's pool does, because apt would decode the %3a in a file name.
    cp "$file" "$(basename "$file" | sed 's/_[0-9]*%3a/_/')"
done
step "index and sign"
apt-ftparchive packages . >Packages
apt-ftparchive -o APT::FTPArchive::Release::Origin=langflow-ha -o APT::FTPArchive::Release::Label=langflow-ha release . >/tmp/Release
mv /tmp/Release Release
# The key is discarded with this container, because the archive's own signature covers the repository. It is backdated by a day,
# because the clocks of an air-gapped site may be behind.
GNUPGHOME=$(mktemp -d)
export GNUPGHOME
gpg="gpg --batch --quiet --pinentry-mode loopback --passphrase= --faked-system-time $(($(date +%s) - 86400))"
$gpg --quick-gen-key "langflow-ha packages" ed25519 sign never
$gpg --clearsign --output InRelease Release
$gpg --armor --export >key.asc
gpgconf --kill all
rm Release
chmod -R a+rX /out/repository
