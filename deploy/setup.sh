# Functions that install the missing Debian packages and build the program, for ./run, ./test and
# ./bench.sh, which source this file from the root folder.
# Only the installation needs root, or sudo.

source deploy/toolchain.sh

OS_RELEASE=${RESALEHUB_OS_RELEASE:-/etc/os-release}

# system_field NAME: prints a field of os-release(5), or nothing.
system_field() {
  sed -n "s/^$1=//p" "$OS_RELEASE" 2>/dev/null | tr -d "\"'" || true
}

# The name of Boost's package differs between Debian 12 and 13. Other systems get that of 13, unless
# they are derived from Debian 12.
SYSTEM="$(system_field ID) $(system_field VERSION_ID)"
if [ "$SYSTEM" = "debian 12" ] || grep -qs '^12\.' "${OS_RELEASE%/*}/debian_version"; then
  BOOST_PACKAGE=libboost1.81-dev
else
  BOOST_PACKAGE=libboost-dev
fi
# clang-tidy 22 skips the system's headers, which halves the time for a file.
CLANG_VERSION=22
CLANG_TIDY=clang-tidy-$CLANG_VERSION

# make is CMake's default, and lets g++ optimise a release across files on all cores. The demo runs on
# Debian's Python, as it does in the package.
DEBIAN_PACKAGES="
  ca-certificates libc6-dev binutils make ninja-build ccache mold
  libcaf-dev librocksdb-dev liblz4-dev $BOOST_PACKAGE nlohmann-json3-dev
  libspdlog-dev prometheus-cpp-dev libsodium-dev libcli11-dev libtomlplusplus-dev
  libstemmer-dev libicu-dev libwebp-dev libarchive-dev libzxcvbn-dev libcrypt-dev libpsl-dev
  libmd4c-dev
  libcurl4-openssl-dev libssl-dev libutf8proc-dev libgoogle-perftools-dev catch2 protobuf-compiler
  zlib1g-dev python3 python3-pil curl git iproute2"
# A system derived from Debian must offer these versions. CAF 0.18 has an incompatible interface.
NEEDED_VERSIONS="libboost-dev >= 1.81
librocksdb-dev >= 7.8
libcaf-dev >= 0.17.6
libcaf-dev << 0.18
python3 >= 3.11"
# Only needed by the tests of the journal.
TEST_PACKAGES=hledger
# Only needed for tests/browser/.
BROWSER_PACKAGES="chromium-headless-shell fonts-noto-color-emoji"
# Compilers and clang-tidy are about a tenth faster if malloc asks for huge pages.
HUGE_PAGES=glibc.malloc.hugetlb=1

print_step() { printf '== %s\n' "$*" >&2; }

fail() {
  printf '%s\n' "$*" >&2
  exit 2
}

is_installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

install_packages() {
  # The stamp file says that all is installed, which saves a second at each start.
  local stamp=build/packages.stamp all="$DEBIAN_PACKAGES $TOOLS"
  if [ -f $stamp ] && [ "$(<$stamp)" = "$all" ]; then return; fi
  ! is_derived_from_debian ||
    print_step "$(system_name) is untested: trying its packages in place of Debian's"
  install_missing $DEBIAN_PACKAGES
  check_versions $DEBIAN_PACKAGES  # also if none was missing
  install_toolchain
  printf '%s' "$all" >$stamp
}

system_name() {
  local name
  name=$(system_field PRETTY_NAME)
  echo "${name:-$(uname -s)}"
}

# Debian's later releases count, too. Its testing distribution has no version.
is_derived_from_debian() {
  [[ $(system_field ID_LIKE) =~ debian|ubuntu || $SYSTEM =~ ^debian\ (1[4-9])?$ ]]
}

# fail_with_container_advice TEXT
fail_with_container_advice() {
  fail "$1

Use a container instead (deploy/container/Dockerfile). To start a market on http://localhost:8080:
  docker compose -f deploy/container/compose.yaml up --build
To run the tests:
  docker run --rm --init --user root --volume \"\$PWD:/checkout:ro\" \\
    mambaorg/micromamba:debian13-slim sh -c 'cp -r /checkout /source && cd /source && rm -rf build && ./test'"
}

# fail_on_other_system PACKAGES: ends with advice, unless this is Debian 12 or 13 or derived from it.
fail_on_other_system() {
  [[ $SYSTEM = debian\ 1[23] ]] || is_derived_from_debian || fail_with_container_advice \
    "Packages are installed only on Debian 12 and 13 and their derivatives, and this system is $(system_name).
These packages are missing, by their names in Debian 13:
$(echo $1 | fold -s -w 96 | sed 's/^/  /')"
}

# check_versions PACKAGE...: on a system derived from Debian, ends with all packages that apt does
# not offer, or that are installed or offered in a wrong version.
check_versions() {
  is_derived_from_debian || return 0
  local package version name relation bound faults=""
  for package in "$@"; do
    # The first number is that of the installed version, if there is one. The epoch is left out.
    version=$(LC_ALL=C apt-cache policy "$package" |
      sed -nE 's/^  (Installed|Candidate): ([0-9]+:)?([0-9].*)/\3/p' | sed -n 1p)
    [ -n "$version" ] || { faults+=$'\n'"  $package is not offered"; continue; }
    while read -r name relation bound; do
      [ "$name" != "$package" ] || dpkg --compare-versions "$version" "$relation" "$bound" ||
        faults+=$'\n'"  $package has version $version, and must be ${relation/<</<} $bound"
    done <<<"$NEEDED_VERSIONS"
  done
  [ -z "$faults" ] || fail_with_container_advice "The packages of $(system_name) do not fit:$faults"
}

# Prints the address from which apt gets Debian. Labels are known only after `apt-get update`.
# shellcheck disable=SC2016 # apt expands it
find_mirror() {
  local release
  release="Release: $(system_field VERSION_CODENAME)"
  { apt-get indextargets --format '$(REPO_URI)' "$release" 'Label: Debian'
    apt-get indextargets --format '$(REPO_URI)' "$release" 'Component: main' --no-release-info
  } | sed -n 1p
}

# install_missing PACKAGE...
install_missing() {
  local missing="" package
  for package in "$@"; do is_installed "$package" || missing+=" $package"; done
  if [ -n "$missing" ]; then
    fail_on_other_system "$missing"
    print_step "installing packages:$missing"
    local as_root=()
    if [ "$(id -u)" != 0 ]; then
      as_root=(sudo)
      command -v sudo >/dev/null && sudo true ||
        fail "Installing them needs root, and sudo is missing or has refused. Run this as root, and try again:
  apt-get update && apt-get install --no-install-recommends$missing"
    fi
    # apt fails while it runs for another script, so this waits for that script.
    ( flock 8
      "${as_root[@]}" apt-get update -qq
      check_versions "$@"
      "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends $missing >build/packages.log 2>&1 ||
        { tail -n 20 build/packages.log >&2; fail "apt-get failed; see build/packages.log"; }
    ) 8>build/packages.lock || exit
  fi
}

install_browser() { install_missing $BROWSER_PACKAGES; }

# Installs Prism, which only the tests against Sendcloud's OpenAPI documents need.
install_prism() {
  [ -x build/prism/node_modules/.bin/prism ] && return
  print_step "installing Prism"
  npm install --prefix build/prism --ignore-scripts --silent @stoplight/prism-cli@5.16.0
}

# Installs the packages of tests/requirements.txt (PyPI) and tests/package.json (npm). All Python
# tests run in build/python/.
install_test_packages() {
  local stamp=build/python/packages.stamp log=build/test-packages.log
  local lists=(tests/requirements.txt tests/package-lock.json)
  install_missing $TEST_PACKAGES
  [ -d tests/node_modules ] && cat "${lists[@]}" | cmp -s - $stamp && return
  print_step "installing the packages of the tests"
  { python3 -m venv --clear build/python &&
    build/python/bin/pip install --quiet --requirement tests/requirements.txt &&
    npm --prefix tests ci --ignore-scripts; } >$log 2>&1 ||
    { tail -n 20 $log >&2; fail "see $log"; }
  cat "${lists[@]}" >$stamp
}

# install_stopped SERVER...: installs packages whose service has the package's name. Debian starts
# such a service on all addresses, but the tests start their own, so this turns it off. A server
# that was installed before is left alone.
install_stopped() {
  local package added=() as_root=()
  for package in "$@"; do is_installed "$package" || added+=("$package"); done
  install_missing "$@"
  [ ${#added[@]} -gt 0 ] && [ -d /run/systemd/system ] || return 0
  [ "$(id -u)" = 0 ] || as_root=(sudo)
  "${as_root[@]}" systemctl disable --now "${added[@]}"
}

# install_go_program MODULE@VERSION: builds it in build/go/bin/, without optimisation to save time.
# Debian 12's Go is too old, so a machine without Go gets the one of conda-forge.
install_go_program() {
  local module=${1%@*} go=go
  local stamp=build/go/${module##*/}.stamp
  if [ -f "$stamp" ] && [ "$(<"$stamp")" = "$1" ]; then return; fi
  if ! command -v go >/dev/null; then
    go=$PWD/build/go/compiler/bin/go
    [ -x "$go" ] || micromamba create --quiet --yes --prefix "$PWD/build/go/compiler" \
      --channel conda-forge 'go-nocgo>=1.27'
  fi
  GOBIN=$PWD/build/go/bin CGO_ENABLED=0 "$go" install -gcflags='all=-N -l -dwarf=false' "$1"
  printf '%s' "$1" >"$stamp"
}

# Installs the generators of clients and the checkers of the API documents, which tests/clients/
# lists. A changed list also deletes the generated clients.
install_client_tools() {
  local folder=build/tools/clients
  local lists=(tests/clients/{requirements.txt,package.json,package-lock.json,.npmrc}) wanted
  wanted=$(cat "${lists[@]}")
  if [ -f $folder/packages.stamp ] && [ "$(<$folder/packages.stamp)" = "$wanted" ]; then return; fi
  print_step "installing the generators of clients"
  rm -rf $folder
  mkdir -p $folder
  cp "${lists[@]}" $folder
  (cd $folder && SCARF_ANALYTICS=false npm ci --loglevel=error)
  python3 -m venv $folder/python
  $folder/python/bin/pip install --quiet --requirement $folder/requirements.txt
  printf '%s' "$wanted" >$folder/packages.stamp
}

# Installs an S3 server, stripe-mock, generators of clients and the programs that check the files in
# deploy/. Debian lacks some; they go to build/. Fails unless all are installed.
install_test_tools() {
  mkdir -p build
  install_packages
  install_missing dpkg-dev patchelf lintian systemd debootstrap
  install_stopped nginx haproxy caddy prometheus
  command -v micromamba >/dev/null ||
    fail "The other tools come from conda-forge: install micromamba, and run ./test tools again."
  # Compiles while the other tools are downloaded.
  { install_go_program github.com/yannh/kubeconform/cmd/kubeconform@v0.8.0
    # Later versions of stripe-mock check a newer API than that of gateway/providers/stripe/api.hpp.
    install_go_program github.com/stripe/stripe-mock@v0.203.0; } &
  local compiling=$!
  [ -x build/tools/bin/weed ] ||
    micromamba create --quiet --yes --prefix "$PWD/build/tools" --channel conda-forge \
      kubernetes-helm actionlint docker-compose seaweedfs
  # Postfix is only unpacked, because its installation would replace the machine's mail server.
  install_missing libnsl2
  [ -d build/postfix ] || (cd build && apt-get download -qq postfix &&
    dpkg-deb --extract postfix_*.deb postfix && rm postfix_*.deb)
  python3 -m venv build/tools
  build/tools/bin/pip install --quiet kubernetes-validate==1.37.0
  install_client_tools
  wait $compiling || fail "kubeconform or stripe-mock could not be built"
}

# configure FOLDER: runs CMake the first time. Afterwards ninja runs it when a CMake file changes.
configure() {
  local folder=$1 options=()
  [ -f "$folder/build.ninja" ] && return
  case $folder in
    build) ;;
    build-debug) options=(-DRESALEHUB_DEBUG=ON) ;;
    build-release) options=(-DRESALEHUB_RELEASE=ON) ;;
    build-*) options=(-DRESALEHUB_SANITIZE="${folder#build-}") ;;
  esac
  # All builds use the same Rust library and the same shop.
  [ "$folder" = build ] || options+=(-DRESALEHUB_CARGO_DIR="$PWD/build/cargo"
                                     -DRESALEHUB_WEB_DIR="$PWD/build/web")
  [ "${CI:-}" != true ] || options+=(-DCMAKE_COMPILE_WARNING_AS_ERROR=ON)
  print_step "configuring $folder"
  mkdir -p "$folder"
  cmake -S . -B "$folder" -G Ninja -DCMAKE_CXX_COMPILER_LAUNCHER="$PWD/cmake/cached_compile.sh" \
    "${options[@]}" >"$folder/configure.log" 2>&1 ||
    { tail -n 30 "$folder/configure.log" >&2; fail "cmake failed; see $folder/configure.log"; }
}

# compile FOLDER TARGET...: runs ninja, and shows its progress. If another script is building in the
# folder, waits for it.
compile() {
  local folder=$1
  exec 9>"$folder/compile.lock"
  flock --nonblock 9 || { print_step "waiting for another build in $folder"; flock 9; }
  GLIBC_TUNABLES=$HUGE_PAGES \
    python3 deploy/build_progress.py "$@" || fail "the build failed"
  exec 9>&-
}

# set_up FOLDER TARGET: builds a target of CMake. The folder selects the kind of build:
#   build                        optimised as far as that keeps the build short
#   build-release                for a package: all optimisations, across files and with a profile
#   build-debug                  for the debugger: not optimised, with local variables
#   build-address, build-thread  with a sanitizer
set_up() {
  mkdir -p build
  install_packages
  configure "$1"
  if [ "$1" = build-release ]; then deploy/compile_release.sh "$2"; else compile "$1" "$2"; fi
}

# Builds the commit of tests/previous_version in build/previous/COMMIT/, with its own scripts.
build_previous_version() {
  local commit folder
  commit=$(<tests/previous_version)
  folder=build/previous/$commit
  [ -x "$folder/build/resalehub" ] && return
  git cat-file -e "$commit" || fail "The commit $commit is missing: run git fetch --unshallow"
  print_step "building the previous version, $commit"
  mkdir -p "$folder"
  git archive "$commit" | tar -x -C "$folder"
  (cd "$folder" && source deploy/setup.sh && set_up build resalehub)
}
