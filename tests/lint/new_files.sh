#!/usr/bin/env bash
# Checks each file that exempt.txt does not list. Called by `./test lint`.
#
#   Python                   ruff; outside tests/ also mypy
#   shell                    shellcheck
#   TypeScript, JavaScript   ESLint and Prettier; `./test web` runs tsc
#   CSS                      Prettier
#   Rust in rust/            clippy
#
# With --fix, Prettier formats its files instead of reporting them.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source deploy/setup.sh

exempt=tests/lint/exempt.txt
tools=build/lint
npm_tools=web/node_modules/.bin
prettier_mode=--check
[ "${1:-}" != --fix ] || prettier_mode=--write

while IFS= read -r file; do
  [[ $file = '#'* || -f $file ]] || fail "$exempt names $file, which does not exist"
done <$exempt

python=() typed=() shell=() scripts=() styles=() rust=()
files=$(git ls-files --cached --others --exclude-standard | grep -vxFf $exempt)
while IFS= read -r file; do
  [ -f "$file" ] || continue
  IFS= read -r -n 100 first_line <"$file" || true
  if [[ $file = *.py || $first_line = '#!'*python* ]]; then
    python+=("$file")
    [[ $file = tests/* ]] || typed+=("$file")
  elif [[ $file = *.sh || $first_line =~ ^#!.*[/\ ](ba|da)?sh(\ |$) ]]; then
    shell+=("$file")
  elif [[ $file =~ \.([cm]?[jt]s|[jt]sx)$ ]]; then
    scripts+=("$file")
  elif [[ $file = *.css ]]; then
    styles+=("$file")
  elif [[ $file = rust/*.rs ]]; then
    rust+=("$file")
  fi
done <<<"$files"

install_linters() {
  mkdir -p build
  install_packages
  install_missing shellcheck
  if ! cmp -s tests/lint/requirements.txt $tools/packages.stamp; then
    python3 -m venv --clear $tools
    $tools/bin/pip install --quiet --requirement tests/lint/requirements.txt
    cp tests/lint/requirements.txt $tools/packages.stamp
  fi
  # The same stamp file as in cmake/web.cmake, so that the build does not install them again.
  local installed=web/node_modules/.package-lock.json
  if [ ! -f $installed ] || [ web/package-lock.json -nt $installed ]; then
    npm --prefix web ci --loglevel=error
    touch $installed
  fi
}

# Clippy checks a whole crate. With --cap-lints, a finding in an exempt file does not fail it.
# In the build's folder and profile, it reuses the compiled build scripts and macros.
check_rust() {
  cargo clippy --quiet --locked --release --all-targets --manifest-path rust/Cargo.toml \
    --target-dir build/cargo --message-format json -- --cap-lints warn |
    python3 tests/lint/clippy_findings.py "$@"
}

install_linters
status=0
[ ${#python[@]} = 0 ] ||
  $tools/bin/ruff check --quiet --no-cache --config tests/lint/ruff.toml "${python[@]}" || status=1
# Exempt modules that these files import are neither reported nor required to have types.
[ ${#typed[@]} = 0 ] ||
  $tools/bin/mypy --cache-dir build/mypy --disallow-untyped-defs --follow-imports silent \
    --ignore-missing-imports --explicit-package-bases --scripts-are-modules "${typed[@]}" || status=1
[ ${#shell[@]} = 0 ] || shellcheck --external-sources "${shell[@]}" || status=1
[ ${#scripts[@]} = 0 ] ||
  $npm_tools/eslint --config web/eslint.config.js --max-warnings 0 "${scripts[@]}" || status=1
[ $((${#scripts[@]} + ${#styles[@]})) = 0 ] ||
  $npm_tools/prettier $prettier_mode --log-level warn --config web/package.json \
    "${scripts[@]}" "${styles[@]}" || status=1
[ ${#rust[@]} = 0 ] || check_rust "${rust[@]}" || status=1
echo "checked files: ${#python[@]} Python (${#typed[@]} with mypy), ${#shell[@]} shell," \
  "${#scripts[@]} TypeScript or JavaScript, ${#styles[@]} CSS, ${#rust[@]} Rust"
exit $status
