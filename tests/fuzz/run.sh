#!/usr/bin/env bash
# Builds and runs the fuzzers, for `./test fuzz [NAME] [--seconds N]`. Each folder in seeds/ names a
# fuzzer. Without --seconds, every run tries the same inputs.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source deploy/setup.sh
export LC_ALL=C # the order of the seeds decides which inputs are tried

folder=build/fuzz
names=(tests/fuzz/seeds/*)
names=("${names[@]##*/}")
usage="usage: ./test fuzz [NAME] [--seconds N]; NAME is one of: ${names[*]}"
seconds=""
while [ $# -gt 0 ]; do
  if [[ $1 = --seconds && ${2:-} =~ ^[1-9][0-9]*$ ]]; then
    seconds=$2
    shift
  elif [[ $1 =~ ^[a-z_]+$ && -d tests/fuzz/seeds/$1 ]]; then
    names=("$1")
  else
    fail "$usage"
  fi
  shift
done

build_fuzzers() {
  local version=$CLANG_VERSION options=()
  mkdir -p $folder
  install_packages
  # llvm-N has the program that puts source lines into a sanitizer's report.
  install_missing "clang-$version" "libclang-rt-$version-dev" "llvm-$version"
  [ "${CI:-}" != true ] || options+=(-DCMAKE_COMPILE_WARNING_AS_ERROR=ON)
  [ -f $folder/build.ninja ] ||
    cmake -S tests/fuzz -B $folder -G Ninja -DCMAKE_CXX_COMPILER="clang++-$version" \
      -DCMAKE_CXX_FLAGS="--gcc-install-dir=$(dirname "$(g++ -print-libgcc-file-name)")" \
      -DCMAKE_CXX_COMPILER_LAUNCHER="$PWD/cmake/cached_compile.sh" \
      "${options[@]}" >$folder/configure.log 2>&1 ||
    { tail -n 30 $folder/configure.log >&2; fail "cmake failed; see $folder/configure.log"; }
  compile $folder fuzzers
}

# run_fuzzer NAME: writes NAME.log, and an input that fails to NAME-crash-HASH.
run_fuzzer() {
  local name=$1 seeds options
  seeds=$(printf '%s,' "tests/fuzz/seeds/$name"/*)
  if [ -n "$seconds" ]; then
    # The next timed run continues with the inputs that this one collects.
    mkdir -p "$folder/corpus/$name"
    options=(-max_total_time="$seconds" -max_len=4096 "$folder/corpus/$name")
  else
    # With use_cmp, mutations copy the operands of comparisons, and some of those are addresses.
    options=(-seed=1 -runs=20000 -max_len=1024 -use_cmp=0)
  fi
  UBSAN_OPTIONS=print_stacktrace=1 $folder/fuzzers --fuzzer="$name" -seed_inputs="${seeds%,}" \
    -timeout=60 -print_funcs=0 -artifact_prefix="$folder/$name-" "${options[@]}" \
    >"$folder/$name.log" 2>&1 &&
    # If the parser refuses even the seeds, the fuzzer checks next to nothing.
    grep -q '^accepted inputs: [1-9]' "$folder/$name.log"
}

build_fuzzers
passed=0 failed=0
for name in "${names[@]}"; do
  if run_fuzzer "$name"; then
    passed=$((passed + 1))
    echo "ok      $name: $(sed -n 's/^Done //p' "$folder/$name.log")"
  else
    failed=$((failed + 1))
    grep -v '^#[0-9]' "$folder/$name.log" | tail -n 80
    echo "FAILED  $name: see $folder/$name.log; to repeat: $folder/fuzzers --fuzzer=$name FILE"
  fi
done
echo "$passed passed, $failed failed"
[ $failed = 0 ]
