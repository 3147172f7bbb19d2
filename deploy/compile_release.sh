#!/usr/bin/env bash
# compile_release.sh TARGET: compiles in build-release/ with a profile. If no profile fits the
# present C++ sources, this first builds a program that counts its branches, and runs benchmarks.
# RESALEHUB_PROFILE=off builds without a profile. Called by set_up in setup.sh.
set -euo pipefail
source deploy/setup.sh

folder=build-release
stamp=$folder/profile.stamp
log=$folder/training.log
training=(reads pages checkout channel search.queries cluster.mixed cluster.latency)

set_mode() {
  grep -qsx "RESALEHUB_PGO:STRING=$1" $folder/CMakeCache.txt ||
    cmake -B $folder -DRESALEHUB_PGO="$1" >/dev/null
}

# A profile fits only the same compiler, paths and sources.
hash_sources() {
  { pwd
    c++ --version
    find CMakeLists.txt cmake base config storage actors search cluster gateway app -type f \
      \( -name '*.[ch]pp' -o -name '*.cmake' -o -name CMakeLists.txt \) -exec sha256sum {} +
  } | LC_ALL=C sort | sha256sum
}

has_counts() { [ -n "$(find $folder -name '*.gcda' -print -quit)" ]; }

record_profile() {
  print_step "building a program that records a profile; RESALEHUB_PROFILE=off skips this"
  rm -f $stamp
  install_missing libpq-dev
  set_mode record
  compile $folder benchmarks
  find $folder -name '*.gcda' -delete
  print_step "recording the profile"
  ulimit -n "$(ulimit -Hn)"
  # Status 1 only means a missed floor, and recording makes the program slow.
  $folder/bench/resalehub_bench --programs $folder --directory $folder/training \
    --results $folder/training --seconds 3 --rounds 1 "${training[@]}" >$log 2>&1 || [ $? = 1 ] ||
    { tail -n 5 $log >&2; fail "Recording failed; see $log, or set RESALEHUB_PROFILE=off."; }
  has_counts || fail "The benchmarks recorded no profile; see $log."
}

# Another script must not change the mode until this one has ended.
exec 7>$folder/profile.lock
flock --nonblock 7 || { print_step "waiting for another build in $folder"; flock 7; }

case ${RESALEHUB_PROFILE:-on} in
  off) set_mode "" ;;
  on)
    sources=$(hash_sources)
    { has_counts && grep -qsxF "$sources" $stamp; } || record_profile
    echo "$sources" >$stamp
    set_mode use ;;
  *) fail "RESALEHUB_PROFILE must be on or off, not $RESALEHUB_PROFILE." ;;
esac
compile $folder "$1"
