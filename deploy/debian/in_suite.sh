#!/usr/bin/env bash
# in_suite.sh SUITE ROOT COMMAND...: runs the command on a checkout of the current commit, in a Debian
# of that suite, such as trixie. The folder ROOT holds that Debian, and keeps its packages and build
# for the next run. It shares this machine's network, mirror, certificate authorities and Rust. It
# installs the other tools with a copy of this machine's micromamba.
set -euo pipefail
suite=$1
root=$(readlink -m "$2")
checkout=/root/resalehub
script=$(readlink -f "$0")
cd "${script%/*}/../.."
source deploy/setup.sh
# root has another PATH, so these are found before sudo.
micromamba=${RESALEHUB_MICROMAMBA:-$(command -v micromamba)} ||
  fail "Debian $suite gets its compiler from conda-forge: install micromamba, and try again."
rust=${RESALEHUB_RUST:-$(rustc --print sysroot)}
[ "$(id -u)" = 0 ] ||
  exec sudo env RESALEHUB_MICROMAMBA="$micromamba" RESALEHUB_RUST="$rust" \
    "$script" "$suite" "$root" "${@:3}"

if [ ! -d "$root$checkout" ]; then
  install_missing debootstrap
  print_step "installing Debian $suite in $root"
  mirror=$(find_mirror)
  debootstrap --variant=minbase "$suite" "$root" "$mirror" >&2
  git init --quiet "$root$checkout"
fi
cp --dereference /etc/resolv.conf /etc/hosts "$root/etc/"
cp --recursive --parents /usr/local/share/ca-certificates "$root"
install -D "$micromamba" "$root/usr/local/bin/micromamba"
mkdir -p "$root/opt/rust"
git push --quiet --force "$root$checkout" HEAD:refs/heads/packaged
git -C "$root$checkout" checkout --quiet --force --detach packaged

# The mounts and all processes end with the command.
# shellcheck disable=SC2016 # the inner shell expands them
exec unshare --pid --fork --kill-child --mount-proc="$root/proc" \
  sh -c 'mount --rbind /dev "$0/dev" && mount --bind -o ro "$1" "$0/opt/rust" &&
    shift && exec chroot "$0" "$@"' "$root" "$rust" \
  /usr/bin/env --ignore-environment --chdir=$checkout \
  HOME=/root LANG=C.UTF-8 PATH=/opt/rust/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "${@:3}"
