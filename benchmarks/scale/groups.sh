#!/usr/bin/env bash
# Measures three nodes with 1,000 to 10,000 consumer groups that commit, over both protocols. See docs/measurements/scale.md.
#
#   benchmarks/scale/groups.sh [--quick]      after a build by benchmarks/scale.sh
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
part='groups'
# shellcheck source=nodes.bash
. "$root/benchmarks/scale/nodes.bash"

sizes=(1000 3000 10000) seconds=10
if [[ $quick ]]; then sizes=(200 1000) seconds=2; fi
export KQ_HEAP_OPTS='-Xms128m -Xmx512m'
node_settings=(
  metadata.election.timeout=5s # measuring the live heap pauses a node for a full collection
  broker.session.timeout=10s
  group.initial.rebalance.delay.ms=0
  max.connections.per.ip=10000
)

start_nodes 0 1 2
"$kq" topics --create --topic groups --partitions 1 > /dev/null
await_healthy
run_clients ManyGroups "$(address 0)" "$(node_pids)" groups "$seconds" "${sizes[@]}"
store_results "heap 512 MiB, ${node_settings[*]}"
