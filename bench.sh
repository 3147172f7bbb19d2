#!/usr/bin/env bash
# Runs benchmarks. Where possible, each figure is printed beside an upper limit that was measured in
# the same run, such as RocksDB without Resale Hub.
#
#   ./bench.sh            all but `moving`, `overload` and `endurance`; prints a table and writes JSON
#                         to bench/results/
#   ./bench.sh NAME...    some of them
#   ./bench.sh --list     list the benchmarks
#   ./bench.sh NAME... --against PATH
#                         compare with another resalehub program, such as an earlier build
#   ./bench.sh --release ...
#                         measure the program of the package, which takes longer to build
#   ./bench.sh --plot     draw the results in bench/results/ as SVG files in docs/images/
#   ./bench.sh --help     further options
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")"
source deploy/setup.sh
mkdir -p build

if [ "${1:-}" = --plot ]; then
  install_packages
  install_test_packages
  exec build/python/bin/python bench/plot.py "${@:2}"
fi

folder=build
if [ "${1:-}" = --release ]; then
  folder=build-release
  shift
fi
install_missing libpq-dev
set_up $folder benchmarks
ulimit -n "$(ulimit -Hn)"  # a benchmark opens thousands of connections
status=0
$folder/bench/resalehub_bench --programs $folder --directory build/bench/data "$@" || status=$?
if [[ " $* " =~ \ overload(\.causes)?\  ]]; then
  install_test_packages
  install_stopped caddy
  build/python/bin/python bench/greedy_clients.py $folder/resalehub || status=$?
fi
exit $status
