#!/usr/bin/env bash
# Queues under faults. Three nodes on loopback go through the rows one after the other, while workers of two share groups accept,
# release, reject and die, with Kafka's client and with kq's. Then the history is checked against Q1 to Q4. Needs no root.
#
#   system-tests/faults/queues.sh list
#   system-tests/faults/queues.sh [ROW...]      (default: all rows)
#
# Env: SEED (default: random), KEEP=1 keeps the work directory of a good run, NO_BUILD=1 uses what is built.
# Exits with 0, 1 if an invariant is violated or a row fails, 2 if it cannot run, or 3 if the run is inconclusive.
set -uo pipefail
# shellcheck source=workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/workload.sh"
seed=${SEED:-$((RANDOM * 32768 + RANDOM))}
main=io.kq.system.faults.queue.QueueFaultsMain
version=$(current_kafka)

build
fetch "$version"
if [[ ${1:-} == list ]]; then
  run_main "$version" "$main" list
  exit
fi
echo "== queues seed=$seed"
run_main "$version" "$main" "$seed" "$@"
code=$?
((code != 2)) || refuse "invalid arguments" "system-tests/faults/queues.sh list"
exit "$code"
