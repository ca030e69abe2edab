#!/usr/bin/env bash
# Mirrors one node into another, and checks what an operator sees of it. Prints one line per claim, and leaves screenshots in
# target/console-mirrors/shots. check.sh makes the same claims.
#
# Needs npm and chromium, and installs them as root if they are missing.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$root/system-tests/console
home=$root/system-tests/target/console-mirrors
# shellcheck source=setup.sh
. "$here/setup.sh"

KQ=$KQ DATA=$home/nodes PORT=$(free_base 8) SHOTS=$home/shots node "$home/mirrors.mjs"
