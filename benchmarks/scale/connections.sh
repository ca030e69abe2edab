#!/usr/bin/env bash
# Measures one node with 1,000 to 10,000 client connections, for each protocol. See docs/measurements/scale.md.
#
#   benchmarks/scale/connections.sh [--quick]      after a build by benchmarks/scale.sh
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
part=connections
# shellcheck source=nodes.bash
. "$root/benchmarks/scale/nodes.bash"

sizes=(1000 3000 10000) seconds=3
if [[ $quick ]]; then sizes=(500 2000) seconds=1; fi
files=$((sizes[-1] + 2000))
[[ $(ulimit -Hn) == unlimited ]] || (($(ulimit -Hn) >= files)) ||
  fail "a process may open only $(ulimit -Hn) files" "raise the hard limit (ulimit -Hn) to $files"
export KQ_HEAP_OPTS='-Xms128m -Xmx512m'
voters=1
node_settings=(max.connections=11000 max.connections.per.ip=11000)

for protocol in grpc kafka; do
  start_nodes 0
  "$kq" topics --create --topic connections --partitions 1 > /dev/null
  run_clients ManyConnections "$protocol" "$(address 0)" "$(node_pids)" connections "$seconds" "${sizes[@]}"
  kill_node 0
  rm -rf "$work/data"
done
store_results "heap 512 MiB, ${node_settings[*]}"
