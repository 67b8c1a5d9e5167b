#!/usr/bin/env bash
# Installs what Reeve's demo and tests start on this machine: redis-server and the PostgreSQL
# binaries. Nothing is left running or enabled, and no database cluster is made. Says nothing when
# all is there.
#
#   scripts/install-deps.sh          servers
#   scripts/install-deps.sh --test   servers, cargo-nextest, cargo-deny, .venv and tests/tools/node_modules
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

NEXTEST_VERSION=0.9.143
DENY_VERSION=0.22.2

say() { printf 'install-deps: %s\n' "$*" >&2; }
have() { command -v "$1" >/dev/null 2>&1; }

usage() {
  say "usage: scripts/install-deps.sh [--test]"
  exit 2
}

with_tests=no
case "${1-}" in
  '') ;;
  --test) with_tests=yes ;;
  *) usage ;;
esac
[ $# -le 1 ] || usage

# Debian keeps initdb and postgres out of the PATH.
have_postgres() {
  local dir
  for dir in /usr/lib/postgresql/*/bin /usr/pgsql-*/bin \
    /opt/homebrew/opt/postgresql*/bin /usr/local/opt/postgresql*/bin; do
    if [ -x "$dir/initdb" ] && [ -x "$dir/postgres" ] && [ -x "$dir/psql" ]; then return 0; fi
  done
  have initdb && have postgres && have psql
}

# `python3 -m venv` needs ensurepip, which Debian ships in python3-venv.
have_venv() { python3 -c 'import ensurepip, venv' 2>/dev/null || have virtualenv; }

# scripts/test.sh skips what these are for where they are missing: a stock client whose libraries only Debian has as
# packages, and programs with another time.
can_install() { have apt-get && [ "$(id -u)" -eq 0 ]; }
go_libraries=/usr/share/gocode/src/github.com/FZambia/sentinel
have_go_client() { have go && [ -d "$go_libraries" ]; }

# The tests of the console drive it; `REEVE_TEST_CHROMIUM` names one that is elsewhere.
have_browser() { [ -n "${REEVE_TEST_CHROMIUM-}" ] || have chromium || have chromium-browser; }

missing=()
find_missing() {
  missing=()
  have redis-server && have redis-cli || missing+=(redis)
  have_postgres || missing+=(postgresql)
  if [ "$with_tests" = yes ]; then
    have python3 || missing+=(python)
    if have python3 && ! have_venv; then missing+=(venv); fi
    have node && have npm || missing+=(node)
    have openssl || missing+=(openssl)
    have shellcheck || missing+=(shellcheck)
    have ip || [ -x /usr/sbin/ip ] || [ "$(uname)" != Linux ] || missing+=(ip)
    have pgbouncer || [ -x /usr/sbin/pgbouncer ] || missing+=(pgbouncer)
    have_browser || missing+=(browser)
    have_go_client || ! can_install || missing+=(go-client)
    have faketime || ! can_install || missing+=(faketime)
    have promtool || ! can_install || missing+=(prometheus)
    have zstd || ! can_install || missing+=(zstd)
    [ -x /usr/sbin/haproxy ] || ! can_install || missing+=(haproxy)
  fi
}

packages() { # packages <apt|dnf|brew> <what is missing>...
  local manager=$1 what
  shift
  for what in "$@"; do
    case "$manager:$what" in
      apt:redis) echo redis-server ;;
      dnf:redis | brew:redis) echo redis ;;
      apt:postgresql) echo postgresql ;;
      dnf:postgresql) echo postgresql-server ;;
      brew:postgresql) echo postgresql@17 ;;
      apt:python) echo python3-venv ;;
      dnf:python) echo python3 ;;
      brew:python) echo python@3.13 ;;
      apt:venv) echo python3-venv ;;
      dnf:venv) echo python3-virtualenv ;;
      brew:venv) echo virtualenv ;;
      apt:node) echo nodejs npm ;;
      dnf:node) echo nodejs npm ;;
      brew:node) echo node ;;
      *:openssl) echo openssl ;;
      apt:shellcheck | brew:shellcheck) echo shellcheck ;;
      dnf:shellcheck) echo ShellCheck ;;
      apt:ip) echo iproute2 ;;
      dnf:ip) echo iproute ;;
      *:pgbouncer) echo pgbouncer ;;
      apt:faketime) echo faketime ;;
      apt:prometheus) echo prometheus ;;
      apt:haproxy) echo haproxy ;;
      apt:zstd) echo zstd ;;
      apt:go-client) echo golang-go golang-github-gomodule-redigo-dev golang-github-fzambia-sentinel-dev ;;
      # The font has texts as wide on each machine.
      apt:browser) echo chromium fonts-inter ;;
      dnf:browser) echo chromium ;;
      brew:browser) echo --cask chromium ;;
    esac
  done | tr '\n' ' '
}

explain() {
  say "missing: ${missing[*]}. $1"
  say "  Debian, Ubuntu:  sudo apt-get install --no-install-recommends $(packages apt "${missing[@]}")"
  say "  Fedora, RHEL:    sudo dnf install $(packages dnf "${missing[@]}")"
  say "  macOS:           brew install $(packages brew "${missing[@]}")"
  say "The servers need not run: Reeve starts its own. Then run this again."
  exit 1
}

# What the packages would otherwise do: start their services, and make a database cluster. Both are
# prevented for the time of the installation, by files that are put back as they were.
policy=/usr/sbin/policy-rc.d
createcluster=/etc/postgresql-common/createcluster.conf
saved=''

put_back() {
  [ -n "$saved" ] || return 0
  if [ -e "$saved/policy-rc.d" ]; then
    cp -p "$saved/policy-rc.d" "$policy"
  else
    rm -f "$policy"
  fi
  if [ -e "$saved/createcluster.conf" ]; then cp -p "$saved/createcluster.conf" "$createcluster"; fi
  rm -rf "$saved"
  saved=''
}

apt_install() {
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
    -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=300 "$@" </dev/null >&2
}

disable_service() {
  if have deb-systemd-helper; then deb-systemd-helper disable "$1.service" >/dev/null 2>&1 || true; fi
  if have update-rc.d; then update-rc.d "$1" disable >/dev/null 2>&1 || true; fi
}

install_packages() {
  local what wanted

  saved=$(mktemp -d)
  trap put_back EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  if [ -e "$policy" ]; then cp -p "$policy" "$saved/policy-rc.d"; fi
  rm -f "$policy"
  printf '#!/bin/sh\nexit 101\n' >"$policy"
  chmod 755 "$policy"

  # An old index names packages that the mirror no longer has. A broken third-party source is no
  # reason to stop: what counts is whether the installation works.
  apt-get update -q -o DPkg::Lock::Timeout=300 </dev/null >&2 ||
    say "apt-get update failed; going on with the package index as it is"

  # In one call, since each ends with the triggers of all packages.
  wanted=$(packages apt "${missing[@]}")
  if [[ " $wanted" == *' postgresql '* ]]; then
    apt_install postgresql-common
    if [ -e "$createcluster" ]; then
      cp -p "$createcluster" "$saved/createcluster.conf"
      printf '\ncreate_main_cluster = false\n' >>"$createcluster"
    fi
    if apt-cache show postgresql-15 >/dev/null 2>&1; then wanted=${wanted/postgresql /postgresql-15 }; fi
  fi
  # shellcheck disable=SC2086  # one word a package
  apt_install $wanted
  for what in "${missing[@]}"; do
    case "$what" in
      redis) disable_service redis-server ;;
      postgresql | pgbouncer | prometheus | haproxy) disable_service "$what" ;;
    esac
  done

  put_back
  trap - EXIT INT TERM
}

find_missing
if [ ${#missing[@]} -gt 0 ]; then
  have apt-get || explain "There is no apt-get here to install them with."
  [ "$(id -u)" -eq 0 ] || explain "Installing them needs root."
  say "installing: $(packages apt "${missing[@]}")(no service will be started or enabled)"
  install_packages
  find_missing
  [ ${#missing[@]} -eq 0 ] || explain "Installing the packages did not provide them."
fi

[ "$with_tests" = yes ] || exit 0

# The tools that the tests use.
if ! cargo fmt --version >/dev/null 2>&1 || ! cargo clippy --version >/dev/null 2>&1; then
  if ! have rustup; then
    say "missing: rustfmt and clippy; install them for $(rustc --version)"
    exit 1
  fi
  rustup component add rustfmt clippy
fi
fetch_tool() { # fetch_tool <cargo's subcommand>: conda-forge's build, which is there in seconds
  local home=${CARGO_HOME:-$HOME/.cargo}
  say "installing cargo-$1 from conda-forge"
  micromamba create -q -y -p "$home/conda/$1" -c conda-forge --override-channels "cargo-$1" </dev/null >&2 &&
    mkdir -p "$home/bin" && ln -sf "$home/conda/$1/bin/cargo-$1" "$home/bin/" &&
    cargo "$1" --version >/dev/null
}
install_tool() { # install_tool <cargo's subcommand> <version to build>
  if cargo "$1" --version >/dev/null 2>&1; then return; fi
  if have micromamba && fetch_tool "$1"; then return; fi
  say "building cargo-$1 $2; this takes some minutes, once"
  # The tools run for seconds, and optimising them takes several times as long as building them.
  env -u SQLX_OFFLINE CARGO_PROFILE_DEV_DEBUG=false cargo install --debug --locked "cargo-$1" --version "$2"
}
install_tool nextest "$NEXTEST_VERSION"
install_tool deny "$DENY_VERSION"

# Other versions of the servers, and what backups and the chart are tried with. Without micromamba,
# scripts/test.sh skips their tests.
for entry in redis-server:redis-server=8.8 valkey-server:valkey-server=9.1 redis-6.2:redis-server=6.2 \
  redis-7.4:redis-server=7.4 minio-server:minio-server age:age helm:kubernetes-helm; do
  folder=$PWD/tests/tools/conda/${entry%:*} package=${entry#*:}
  if have micromamba && [ ! -d "$folder/bin" ]; then
    say "installing $package from conda-forge"
    micromamba create -q -y -p "$folder" -c conda-forge --override-channels "$package" </dev/null >&2 || rm -rf "$folder"
  fi
done

digest() { # of the files given, whatever the machine calls the program
  if have sha256sum; then cat "$@" | sha256sum; else cat "$@" | shasum -a 256; fi
}

python_stamp=.venv/.reeve-stamp
python_digest=$(digest tests/tools/requirements.txt)
if ! [ -x .venv/bin/python ] || ! .venv/bin/python -c '' 2>/dev/null ||
  [ "$(cat "$python_stamp" 2>/dev/null)" != "$python_digest" ]; then
  say "preparing .venv"
  rm -rf .venv
  if python3 -c 'import ensurepip, venv' 2>/dev/null; then
    python3 -m venv .venv
  else
    virtualenv -q .venv
  fi
  .venv/bin/python -m pip install -q --disable-pip-version-check --no-input \
    -r tests/tools/requirements.txt </dev/null
  printf '%s\n' "$python_digest" >"$python_stamp"
fi

node_stamp=tests/tools/node_modules/.reeve-stamp
node_digest=$(digest tests/tools/package.json tests/tools/package-lock.json)
if [ "$(cat "$node_stamp" 2>/dev/null)" != "$node_digest" ]; then
  say "preparing tests/tools/node_modules"
  (cd tests/tools && npm ci --no-audit --no-fund --loglevel=error </dev/null >&2)
  printf '%s\n' "$node_digest" >"$node_stamp"
fi
