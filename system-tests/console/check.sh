#!/usr/bin/env bash
# Looks at the console with a browser: a cluster of three nodes is made and filled, each page is opened, wide and narrow,
# light and dark, and must say what the command line says. Then a node that wants tokens is made, and must keep to itself
# what it has to. One line per claim; screenshots in target/console/shots.
#
#   system-tests/console/check.sh             three to five minutes
#   system-tests/console/check.sh --pictures  makes those of docs/operate/console.md anew instead: four minutes
#   system-tests/console/check.sh --applications  only the pages of a streams group and of the clients
#
# Needs npm, and chromium; installs what is missing, as root.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$root/system-tests/console
home=$root/system-tests/target/console
# The Kafka Streams application is one of the system tests' classes.
tests=$root/system-tests/target
[[ -s $tests/test.classpath ]] || mvn -B -q -f "$root/pom.xml" -Dfast -DskipTests -pl system-tests -am package || exit 1
. "$here/setup.sh"

await_ready() { # await_ready LOG: of the process $dev, for a minute at most
  local tenth
  for ((tenth = 0; tenth < 600; tenth++)); do
    grep -qs ' ready in ' "$1" && break
    kill -0 "$dev" 2> /dev/null || break
    sleep 0.1
  done
}

check "pages show the values of a later version as unknown" node "$here/newer-nodes.mjs"

base=$(free_base 30)
export KQ_BOOTSTRAP_SERVER=127.0.0.1:$base
"$KQ" dev --brokers 3 --fresh --data "$home/data" --port-base "$base" > "$home/dev.log" 2>&1 &
dev=$!
trap 'kill "$dev" 2> /dev/null; wait "$dev" 2> /dev/null' EXIT
await_ready "$home/dev.log"
check "a cluster of three nodes is ready" grep -qs ' ready in ' "$home/dev.log"
[[ $failed -eq 0 ]] || exit 1

applications() {
  rm -rf "$home/streams"
  CLASSES=$tests/test-classes:$(< "$tests/test.classpath") STATE=$home/streams \
    KQ=$KQ ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/applications.mjs"
}
if [[ ${1-} == --applications ]]; then
  applications
  exit
fi

story=
if [[ ${1-} == --pictures ]]; then story=yes; fi
STORY=$story KQ=$KQ DATA=$home/data ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/browser.mjs"
status=$?
if [[ -n $story ]]; then
  if [[ $status -eq 0 ]]; then cp "$home"/shots/docs-*.png "$root/docs/images/console/"; fi
  exit "$status"
fi
KQ=$KQ ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/schemas.mjs" || status=1
KQ=$KQ ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/queues.mjs" || status=1
kill "$dev"
KQ=$KQ DATA=$home/closed PORT=$((base + 20)) SHOTS=$home/shots node "$home/closed.mjs" || status=1
# The balancer needs a cluster that has lost no node.
wait "$dev"
"$KQ" dev --brokers 3 --fresh --data "$home/balance" --port-base "$base" --remote-storage \
  --override remote.upload.interval=1s --override log.retention.check.interval.ms=1s > "$home/balance.log" 2>&1 &
dev=$!
await_ready "$home/balance.log"
KQ=$KQ ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/balance.mjs" || status=1
KQ=$KQ ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/tiers.mjs" || status=1
KQ=$KQ ADMIN=http://127.0.0.1:$((base + 3)) SHOTS=$home/shots node "$home/holds.mjs" || status=1
applications || status=1
kill "$dev"
wait "$dev"
KQ=$KQ DATA=$home/mirrors PORT=$base SHOTS=$home/shots node "$home/mirrors.mjs" || status=1
exit "$status"
