#!/usr/bin/env bash
# Makes a Debian package and a tar archive of a release build, both in target/package. Needs dpkg and binutils, but
# neither root nor Docker. They are for machines like this one, x86_64 or aarch64, unless another kind is named.
#
#   scripts/package.sh                         builds first
#   scripts/package.sh --for aarch64           for that kind of machine, on another one
#   scripts/package.sh --binary FILE           takes a program that is there
#   scripts/package.sh --to FOLDER             puts them elsewhere
#   scripts/package.sh --pack 1                packs them faster and larger; 9 is the usual
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

say() { printf 'package: %s\n' "$*" >&2; }

binary='' to=target/package level=9
machine=$(uname -m)
while [ $# -gt 0 ]; do
  case "$1" in
    --for) machine=$2 ;;
    --binary) binary=$2 ;;
    --to) to=$2 ;;
    --pack) level=$2 ;;
    *)
      say 'usage: scripts/package.sh [--for x86_64|aarch64] [--binary FILE] [--to FOLDER] [--pack LEVEL]'
      exit 2
      ;;
  esac
  shift 2
done
case "$machine" in
  x86_64) architecture=amd64 ;;
  aarch64) architecture=arm64 ;;
  *)
    say "there are packages for x86_64 and aarch64, not for $machine"
    exit 2
    ;;
esac
# The program writes its manual pages itself, so that one for another kind of machine needs an emulator.
tools='' runs='' packages='dpkg binutils'
if [ "$machine" != "$(uname -m)" ]; then
  tools=$machine-linux-gnu- runs="qemu-$machine -L /usr/$machine-linux-gnu"
  packages="dpkg gcc-${machine/_/-}-linux-gnu libc6-dev-$architecture-cross qemu-user"
fi
for tool in dpkg-deb "${tools}objdump" "${tools}strip" ${runs:+"${runs%% *}"}; do
  command -v "$tool" >/dev/null || {
    say "missing: $tool (Debian: apt-get install $packages)"
    exit 1
  }
done
if [ -z "$binary" ] && [ -z "$tools" ]; then
  cargo build --release --locked --bin reeve
  binary=${CARGO_TARGET_DIR:-target}/release/reeve
elif [ -z "$binary" ]; then
  target=$machine-unknown-linux-gnu
  variable=${target//-/_}
  export "CARGO_TARGET_${variable^^}_LINKER=${tools}gcc" "CC_$variable=${tools}gcc"
  rustup target add "$target"
  cargo build --release --locked --bin reeve --target "$target"
  binary=${CARGO_TARGET_DIR:-target}/$target/release/reeve
fi
# shellcheck disable=SC2086  # one word an argument
reeve() { $runs "$binary" "$@"; }

version=$(reeve --version | cut -d' ' -f2)
# The newest function of the C library that the program needs tells which systems it runs on.
libc=$("${tools}objdump" -T "$binary" | grep -o 'GLIBC_[0-9.]*' | sort -uV | tail -1 | cut -d_ -f2)
files=$(mktemp -d)
trap 'rm -rf "$files"' EXIT
umask 022
mkdir -p "$to"

# What both have: the program, its manual pages, and what shells need to complete its commands.
share=$files/common/share
mkdir -p "$files/common/bin" "$share/bash-completion/completions" "$share/zsh/vendor-completions" \
  "$share/fish/vendor_completions.d" "$share/doc/reeve"
"${tools}strip" --strip-debug -o "$files/common/bin/reeve" "$binary"
chmod 755 "$files/common/bin/reeve"
reeve man "$share/man/man1" >/dev/null
gzip -9n "$share"/man/man1/*
reeve completion bash >"$share/bash-completion/completions/reeve"
reeve completion fish >"$share/fish/vendor_completions.d/reeve.fish"
# zsh reads the file when somebody completes `reeve` for the first time, and wants the answer at once.
{
  reeve completion zsh
  echo '_clap_dynamic_completer_reeve "$@"'
} >"$share/zsh/vendor-completions/_reeve"
cp LICENSE "$share/doc/reeve/copyright"
gzip -9nc CHANGELOG.md >"$share/doc/reeve/changelog.gz"

archive=reeve-$version-$machine-linux
mkdir "$files/$archive"
cp -r "$files/common/." deploy README.md docs examples "$files/$archive/"
rm -r "$files/$archive/deploy/debian"
tar -C "$files" --owner=0 --group=0 --sort=name -cf - "$archive" | gzip "-${level}n" >"$to/$archive.tar.gz"

root=$files/root
mkdir -p "$root/DEBIAN" "$root/etc/reeve" "$root/usr/lib/systemd/system"
cp -r "$files/common/." "$root/usr"
install -m 644 deploy/reeve.{service,path} "$root/usr/lib/systemd/system/"
cp -r --parents README.md docs examples deploy/alerts.yml deploy/grafana.json "$root/usr/share/doc/reeve/"
install -m 644 deploy/reeve.toml "$root/etc/reeve/"
install -m 755 deploy/debian/{postinst,prerm,postrm} "$root/DEBIAN/"
echo /etc/reeve/reeve.toml >"$root/DEBIAN/conffiles"
size=$(du -sk --exclude=DEBIAN "$root" | cut -f1)
sed -e "s/@VERSION@/$version/" -e "s/@ARCHITECTURE@/$architecture/" -e "s/@LIBC@/$libc/" \
  -e "s/@SIZE@/$size/" deploy/debian/control >"$root/DEBIAN/control"
package=$to/reeve_${version}_$architecture.deb
dpkg-deb --root-owner-group -Zgzip "-z$level" --build "$root" "$package" >/dev/null

say "for systems with glibc $libc or later:"
printf '%s\n' "$package" "$to/$archive.tar.gz"
