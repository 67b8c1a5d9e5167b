#!/usr/bin/env bash
# Runs the tests, with their files in memory where there is room, and with one migrated PostgreSQL data folder that is
# copied for each test that needs a database. Arguments go to cargo nextest run. The quick tier runs, unless the first
# argument is `--guards` (the guards) or `--long` (all tiers).
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

TMPDIR=$(scripts/tmp-dir.sh)
REEVE_TEST_TEMPLATES=$(mktemp -d "$TMPDIR/reeve-templates.XXXXXX")
export TMPDIR REEVE_TEST_TEMPLATES
trap 'rm -rf "$REEVE_TEST_TEMPLATES"' EXIT

case ${1-} in
  --guards) set -- --profile guards "${@:2}" ;;
  --long) set -- --profile soak "${@:2}" ;;
esac

# Tests that cannot run on this machine count as skipped, with the reason said.
skips=()
skip() {
  printf 'SKIPPED, since %s: %s\n' "$1" "${*:2}" >&2
  for name in "${@:2}"; do skips+=(--skip "$name"); done
}
unshare --net --mount ip link add switch type bridge 2>/dev/null ||
  skip 'there are no network namespaces with a bridge' partitions:: host_names:: on_another_host
unshare --mount --pid --fork true 2>/dev/null ||
  skip 'there are no namespaces for mounts' from_the_package the_data_of_a_trial_by_root
compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' >/dev/null ||
  skip 'there is no libfaketime' a_clock_that_jumps
[ -d tests/tools/conda/redis-server/bin ] && [ -d tests/tools/conda/valkey-server/bin ] ||
  skip 'micromamba has not installed Redis 8.8 and Valkey 9.1' newest_servers:: backups::long_versions::
[ -d tests/tools/conda/minio-server/bin ] && [ -d tests/tools/conda/age/bin ] ||
  skip 'micromamba has not installed MinIO and age' backups::buckets::
command -v promtool >/dev/null || skip 'there is no promtool' alerts::
[ -x /usr/sbin/haproxy ] || skip 'there is no HAProxy' haproxy::
[ -d tests/tools/conda/helm/bin ] || skip 'micromamba has not installed Helm' helm::
[ -d /usr/share/gocode/src/github.com/FZambia/sentinel ] ||
  echo 'SKIPPED, since it is not installed: redigo among the stock clients' >&2

cargo nextest run "$@" -- "${skips[@]}"
