#!/usr/bin/env bash
# Checks that every unit of the product and its tests passes the front end of g++ without a warning
# when it includes Debian 13's headers, for `./test debian13`. The libraries come from this machine's
# Debian mirror and are only unpacked, in build/debian13/root/, which needs no root.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source deploy/setup.sh

folder=$PWD/build/debian13
root=$folder/root

# Prints the libraries that deploy/setup.sh installs on Debian 13.
list_packages() {
  printf 'ID=debian\nVERSION_ID=13\n' >"$folder/os-release"
  RESALEHUB_OS_RELEASE=$folder/os-release bash -c 'source deploy/setup.sh; echo $DEBIAN_PACKAGES' |
    tr ' ' '\n' | grep -xE 'catch2|.*-dev'
}

# download PACKAGE...: puts them and all that they depend on into apt/archives/. apt keeps this
# machine's settings, such as a proxy, but has its own state and runs no hooks.
download() {
  local apt=$folder/apt mirror
  mirror=$(find_mirror)
  [ -n "$mirror" ] || fail "apt has no mirror of Debian"
  mkdir -p "$apt"/{lists/partial,archives/partial,empty}
  touch "$apt/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages]" \
    "$mirror trixie main" >"$apt/sources.list"
  cat >"$apt/apt.conf" <<END
Dir::State "$apt"; Dir::State::status "$apt/status"; Dir::Cache "$apt";
Dir::Etc::SourceList "$apt/sources.list"; Dir::Etc::SourceParts "$apt/empty";
Dir::Etc::Preferences "$apt/empty/none"; Dir::Etc::PreferencesParts "$apt/empty";
APT::Default-Release ""; APT::Sandbox::User "$(id -un)"; Acquire::Retries "5";
#clear APT::Update;
END
  apt-get -c "$apt/apt.conf" -qq update --error-on=any
  apt-get -c "$apt/apt.conf" -qq install --download-only --no-install-recommends "$@"
}

# unpack PACKAGE...
unpack() {
  local archive
  print_step "unpacking the libraries of Debian 13"
  rm -rf "$root" "$folder/apt" "$folder/build" "$folder/packages.stamp"
  download "$@"
  mkdir -p "$root"
  for archive in "$folder"/apt/archives/*.deb; do dpkg-deb --extract "$archive" "$root"; done
  rm -rf "$folder/apt"
}

if [ "$SYSTEM" = "debian 13" ]; then
  echo "This is Debian 13, so the build is the check."
  exit
fi
mkdir -p "$folder"
install_packages
architecture=$(uname -m)-linux-gnu
mapfile -t packages < <(list_packages)
if [ "$(cat "$folder/packages.stamp" 2>/dev/null)" != "$root ${packages[*]}" ]; then
  unpack "${packages[@]}"
  echo "$root ${packages[*]}" >"$folder/packages.stamp"
fi
cmake -S . -B "$folder/build" -G Ninja \
  -DCMAKE_SYSROOT="$root" -DCMAKE_LIBRARY_ARCHITECTURE="$architecture" \
  -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY \
  -DCMAKE_COMPILE_WARNING_AS_ERROR=ON >"$folder/configure.log" 2>&1 ||
  { tail -n 30 "$folder/configure.log" >&2; fail "cmake failed; see $folder/configure.log"; }
exec python3 tests/lint/front_end.py "$folder/build"
