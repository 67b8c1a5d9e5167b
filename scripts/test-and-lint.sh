#!/usr/bin/env bash
# Runs the tests, and beside them $CLIPPY, which also checks .sqlx. That compiles for minutes, so it
# gets the processor time that the tests leave. Arguments go to cargo nextest run.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# A folder of their own, since cargo locks the one that it builds in.
target=${CARGO_TARGET_DIR:-target}
folder=$target/lint
if [ ! -d "$folder/debug" ]; then
  mkdir -p "$folder/debug"
  # The macros and build scripts are the same in both folders, and take minutes to compile.
  cp -a "$target"/debug/{.fingerprint,build,deps} "$folder/debug/"
fi
# With job control they are a process group, which ends as a whole if this script is interrupted.
set -m
# shellcheck disable=SC2086  # the words of a command
CARGO_TARGET_DIR=$folder nice -n 19 scripts/sqlx.sh check $CLIPPY >"$folder/output" 2>&1 </dev/null &
lints=$!
set +m
trap 'kill -- "-$lints" 2>/dev/null || true' EXIT

status=0
scripts/test.sh "$@" || status=$?
printf '\n==> Lints, and whether the queries agree with .sqlx\n'
wait "$lints" || status=$?
trap - EXIT
grep -Ev '^ *(Checking|Compiling) ' "$folder/output"
exit "$status"
