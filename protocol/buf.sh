#!/bin/sh
# Runs buf, which it installs by npm the first time (below target, nothing else changes). `protocol/buf.sh curl --help`
set -eu
version=1.76.0
home=$(cd "$(dirname "$0")" && pwd -P)/target/buf-$version
buf=$home/node_modules/.bin/buf

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

if [ ! -x "$buf" ]; then
  command -v npm >/dev/null || refuse "npm is not installed; buf comes from it" "install Node.js 26"
  mkdir -p "$home"
  npm install --silent --no-audit --no-fund --prefix "$home" "@bufbuild/buf@$version" >"$home/npm.log" 2>&1 ||
    refuse "buf $version could not be installed" "read $home/npm.log; is the npm registry within reach?"
fi
exec "$buf" "$@"
