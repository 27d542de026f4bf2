#!/bin/sh
# newer_packages.sh PACKAGE…: give this node a repository with newer versions of installed packages, as a mirror would.
# Only the version number differs from the installed package.
set -eu
repository=/srv/newer
mkdir -p "$repository"
cd "$repository"
apt-get --quiet update
for name in "$@"; do
    version=$(dpkg-query --show --showformat '${Version}' "$name")
    apt-get --quiet download "$name=$version"
    dpkg-deb --raw-extract "$name"_*.deb content
    rm "$name"_*.deb
    sed -i "s/^Version: .*/&+lab1/" content/DEBIAN/control
    dpkg-deb -Znone --build content "$name.deb"
    rm -r content
done
for file in *.deb; do
    dpkg-deb --field "$file"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$file" "$(stat --format %s "$file")" "$(sha256sum "$file" | cut -d ' ' -f 1)"
done >Packages
echo "deb [trusted=yes] file:$repository ./" >/etc/apt/sources.list.d/newer.list
