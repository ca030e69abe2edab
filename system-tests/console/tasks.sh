#!/usr/bin/env bash
# Does an operator's daily tasks in the console of one secured node, as a user who may and as one who may not. Prints one line
# per claim, and leaves screenshots in target/console-tasks/shots.
#
#   system-tests/console/tasks.sh
#   system-tests/console/tasks.sh --pictures  also replaces its screenshots in docs/images/console
#
# Needs npm and chromium, and installs them as root if they are missing.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$root/system-tests/console
home=$root/system-tests/target/console-tasks
# shellcheck source=setup.sh
. "$here/setup.sh"

KQ=$KQ DATA=$home/node PORT=$(free_base 4) SHOTS=$home/shots node "$home/tasks.mjs" || exit 1
if [[ ${1-} == --pictures ]]; then
  for page in messages acls; do cp "$home/shots/$page.png" "$root/docs/images/console/docs-$page.png"; done
fi
