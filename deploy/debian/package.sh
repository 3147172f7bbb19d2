#!/usr/bin/env bash
# package.sh PROGRAM FOLDER: writes the Debian package of a built program to the folder.
set -euo pipefail
umask 022
program=$(readlink -f "$1")
mkdir -p "$2"
output=$(readlink -f "$2")
cd "$(dirname "$(readlink -f "$0")")/../.."
checkout=$PWD
# shellcheck source=/dev/null
source deploy/setup.sh
mkdir -p build
install_missing dpkg-dev patchelf

# A source archive has no history, and neither has the copy of a linked work tree in an image.
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || date +%s)
export SOURCE_DATE_EPOCH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r deploy/debian "$work"
cd "$work"
cat >debian/changelog <<END
resalehub ($("$program" --version)+deb$(system_field VERSION_ID)) $(system_field VERSION_CODENAME); urgency=medium

  * See CHANGELOG.md of this release.

 -- $(sed -n 's/^Maintainer: //p' debian/control)  $(date -uRd "@$SOURCE_DATE_EPOCH")
END

root=debian/tmp
documents=$root/usr/share/doc/resalehub
install -D --strip "$program" $root/usr/bin/resalehub
# Debian's C++ library is older than the compiler, so the package brings the one that the program loads.
runtime=("$root"/usr/lib/resalehub/{libstdc++.so.6,libgcc_s.so.1})
for library in "${runtime[@]}"; do
  loaded=$(ldd "$program" | awk -v name="${library##*/}" '$1 == name { print $3 }')
  install -D -m 644 --strip "$loaded" "$library"
done
# shellcheck disable=SC2016 # the loader expands it
{ patchelf --set-rpath '$ORIGIN/../lib/resalehub' $root/usr/bin/resalehub
  patchelf --set-rpath '$ORIGIN' "${runtime[@]}"; }
$root/usr/bin/resalehub --version >/dev/null || fail "The program does not start with these libraries."
clock=$root/usr/lib/resalehub/demo_clock.so
cc -shared -fPIC -O2 -o demo_clock.so "$checkout/demo/clock.c"
install -D -m 644 --strip demo_clock.so $clock
patchelf --remove-rpath $clock
install -D -m 644 -t $root/etc/resalehub debian/node.toml
install -D -m 644 -t $root/lib/systemd/system debian/resalehub.service
install -D -t $root/DEBIAN debian/postinst debian/prerm
echo /etc/resalehub/node.toml >$root/DEBIAN/conffiles
python3 "$checkout/deploy/debian/shared_files.py" $root/usr/share
gzip -9n <debian/changelog >$documents/changelog.gz
cat >$documents/copyright <<END
Copyright 2026 Resale Hub

The program contains RocksDB, copyright Facebook, Inc. and the LevelDB authors, under the Apache
License 2.0: see /usr/share/common-licenses/Apache-2.0.

/usr/lib/resalehub has libstdc++ and libgcc of GCC $(g++ -dumpfullversion), copyright Free Software Foundation,
Inc., under the GPL 3 with the GCC Runtime Library Exception: see /usr/share/common-licenses/GPL-3.

The manual contains Swagger UI, under the Apache License, and MiniSearch, under the MIT licence. A node
serves their notices at /manual/licences.txt.
END
dpkg-shlibdeps --warnings=0 $root/usr/bin/resalehub $clock "${runtime[@]}"
dpkg-gencontrol -DBuilt-Using="rocksdb (= $(dpkg-query -Wf '${source:Version}' librocksdb-dev))"
dpkg-deb --root-owner-group -Zgzip -z6 --build $root "$output"
