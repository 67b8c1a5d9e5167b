#!/usr/bin/env bash
# Lints Python with ruff, JavaScript with eslint and shell with shellcheck, but for the files that are older than this
# check (scripts/unlinted.txt). `scripts/install-deps.sh --test` installs the three.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

python=() javascript=() shell=()
while IFS= read -r file; do
  [ -f "$file" ] || continue
  first_line=''
  [ ! -x "$file" ] || read -r first_line <"$file" || true
  case "$file:$first_line" in
    *.py:* | *:'#!'*python*) python+=("$file") ;;
    *.js:* | *.mjs:* | *.cjs:*) javascript+=("$file") ;;
    *.sh:* | *:'#!'*[/\ ]sh | *:'#!'*bash) shell+=("$file") ;;
  esac
done < <(git -c core.quotePath=false ls-files --cached --others --exclude-standard | grep -vxFf scripts/unlinted.txt)

status=0
[ ${#python[@]} -eq 0 ] || .venv/bin/ruff check --quiet --no-cache "${python[@]}" || status=1
[ ${#javascript[@]} -eq 0 ] ||
  tests/tools/node_modules/.bin/eslint --config tests/tools/eslint.config.mjs "${javascript[@]}" || status=1
[ ${#shell[@]} -eq 0 ] || shellcheck "${shell[@]}" || status=1
exit "$status"
