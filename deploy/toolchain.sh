# shellcheck shell=bash
# Checks the compilers and interpreters, which are newer than Debian's. With micromamba, it installs
# those that are missing or too old from conda-forge, in build/toolchain/. Sourced by setup.sh.

# Each line has a program, its lowest version, its package, and the programs that come with it.
TOOLS="g++ 16 gxx_impl_linux-ARCH
cmake 4.4 cmake ctest
cargo 1.100 rust rustc cargo-clippy clippy-driver
node 26 nodejs npm npx
python3 3.15 python"
TOOLCHAIN=$PWD/build/toolchain
[[ :$PATH: = *":$TOOLCHAIN/bin:"* ]] || PATH=$TOOLCHAIN/bin:$PATH

# version_of PROGRAM: prints the last version number of the first line of `--version`, or nothing.
version_of() {
  { "$1" --version 2>/dev/null || true; } | sed -nE '1s/^(.* |v)([0-9]+(\.[0-9]+)+).*/\2/p'
}

# Prints the lines of TOOLS whose program is missing or too old.
list_unfit_tools() {
  local program lowest rest
  while read -r program lowest rest; do
    printf '%s\n' "$lowest" "$(version_of "$program")" | sort --check=quiet --version-sort ||
      echo "$program $lowest $rest"
  done <<<"$TOOLS"
}

# conda-forge's GCC has a C library of its own. These scripts make it use Debian's headers and
# libraries, and make its programs find the newer C++ library.
wrap_gcc() {
  local home=$TOOLCHAIN/g++ triple pair
  triple=$(uname -m)-linux-gnu
  for pair in gcc:gcc cc:gcc g++:g++ c++:g++; do
    cat >"$TOOLCHAIN/bin/${pair%:*}" <<END
#!/bin/sh
exec "$home/bin/$(uname -m)-conda-linux-gnu-${pair#*:}" --sysroot=/ -B/usr/lib/$triple \\
  -specs="$home/debian.specs" "\$@"
END
    chmod +x "$TOOLCHAIN/bin/${pair%:*}"
  done
  printf '%s\n' '*cpp_unique_options:' "+ -imultiarch $triple" '' \
    '*link:' "+ -L$home/lib -rpath $home/lib" >"$home/debian.specs"
  for pair in ar nm ranlib; do
    ln -sf "$home/bin/$(uname -m)-conda-linux-gnu-gcc-$pair" "$TOOLCHAIN/bin/gcc-$pair"
  done
}

# install_tool PROGRAM LOWEST PACKAGE [PROGRAM...]: each tool has a folder of its own, so that the
# libraries of the others do not hide Debian's from the compiler.
install_tool() {
  local package=${3/ARCH/$(uname -m | sed s/x86_64/64/)} program
  print_step "installing $1 $2 in build/toolchain/"
  rm -rf "${TOOLCHAIN:?}/$1"
  micromamba create --quiet --yes --prefix "$TOOLCHAIN/$1" --channel conda-forge "$package=$2" \
    </dev/null || fail "micromamba could not install $1 $2. Install it yourself, and try again."
  mkdir -p "$TOOLCHAIN/bin"
  if [ "$1" = g++ ]; then
    wrap_gcc
  else
    for program in "$1" "${@:4}"; do ln -sf "../$1/bin/$program" "$TOOLCHAIN/bin/"; done
  fi
  hash -r
  trust_system_authorities
}

install_toolchain() {
  local unfit line program lowest found faults=""
  unfit=$(list_unfit_tools)
  [ -n "$unfit" ] || return 0
  if command -v micromamba >/dev/null; then
    while read -ra line; do install_tool "${line[@]}"; done <<<"$unfit"
    return
  fi
  while read -r program lowest _; do
    found=$(version_of "$program")
    faults+=$'\n'"  $program $lowest or later is needed, and this machine has ${found:-none}"
  done <<<"$unfit"
  fail_with_container_advice "The build needs newer tools:$faults
Put them on the PATH. Or install micromamba, with which this command installs them in build/."
}

# Unlike Debian's, these builds of Node and Python do not trust the system's certificate authorities.
SYSTEM_AUTHORITIES=/etc/ssl/certs/ca-certificates.crt
trust_system_authorities() {
  [ -d "$TOOLCHAIN" ] || return 0
  export NODE_EXTRA_CA_CERTS=${NODE_EXTRA_CA_CERTS:-$SYSTEM_AUTHORITIES}
  export PIP_CERT=${PIP_CERT:-$SYSTEM_AUTHORITIES}
}
trust_system_authorities
