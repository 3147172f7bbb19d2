#!/usr/bin/env bash
# Runs a compiler's command through ccache, so that all checkouts share the entries of the cache.
# CMake writes absolute paths into a unity source, so this compiles a copy that has relative ones.
set -euo pipefail
root=${0%/cmake/*}
source=${*: -1}
# ccache does not find a unit's profile, and the profile is valid only for unchanged paths.
[[ " $* " != *" -fprofile-"* ]] || exec "$@"
if [[ $source = */Unity/unity_*.cxx && " $* " = *" -I$root "* ]]; then
  text=$(<"$source")
  copy=${source%.cxx}.relative.cxx
  printf '%s\n' "${text//"$root/"/}" >"$copy"
  touch --reference "$source" "$copy"
  set -- "${@:1:$#-1}" "$copy"
fi
# Without the first two words of CCACHE_SLOPPINESS, ccache skips the units that use a precompiled
# header, and without the third those whose copy is new. CCACHE_DEPEND saves a run of the preprocessor.
CCACHE_BASEDIR=$root CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_ctime CCACHE_DEPEND=1 \
  exec ccache "$@"
