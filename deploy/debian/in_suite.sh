#!/usr/bin/env bash
# in_suite.sh SUITE ROOT COMMAND...: runs the command on a checkout of the current commit, in a Debian
# of that suite, such as trixie. The folder ROOT holds that Debian, and keeps its packages and build
# for the next run. It shares this machine's network, mirror and certificate authorities.
set -euo pipefail
[ "$(id -u)" = 0 ] || exec sudo "$0" "$@"
suite=$1
root=$(readlink -m "$2")
checkout=/root/resalehub
cd "$(dirname "$(readlink -f "$0")")/../.."
source deploy/setup.sh

if [ ! -d "$root$checkout" ]; then
  install_missing debootstrap
  print_step "installing Debian $suite in $root"
  mirror=$(find_mirror)
  debootstrap --variant=minbase "$suite" "$root" "$mirror" >&2
  git init --quiet "$root$checkout"
fi
cp --dereference /etc/resolv.conf /etc/hosts "$root/etc/"
cp --recursive --parents /usr/local/share/ca-certificates "$root"
git push --quiet --force "$root$checkout" HEAD:refs/heads/packaged
git -C "$root$checkout" checkout --quiet --force --detach packaged

# The mounts and all processes end with the command.
# shellcheck disable=SC2016 # the inner shell expands them
exec unshare --pid --fork --kill-child --mount-proc="$root/proc" \
  sh -c 'mount --rbind /dev "$0/dev" && exec chroot "$0" "$@"' "$root" \
  /usr/bin/env --ignore-environment --chdir=$checkout \
  HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin "${@:3}"
