#!/bin/sh
# Makes the secrets of docker-compose.yml in the folder $1, unless they are there.
set -eu
cd "$1"
[ ! -s reeve.toml ] || exit 0
umask 077
password=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')
echo "$password" >postgres-password
cat >unfinished <<END
database_url = "postgres://reeve:$password@postgres:5432/reeve"
secret_key = "$(head -c 32 /dev/urandom | base64)"
END
# The users of the two images.
if [ "$(id -u)" -eq 0 ]; then chown 999 postgres-password && chown 10001 unfinished; fi
mv unfinished reeve.toml
