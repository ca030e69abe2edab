#!/usr/bin/env bash
# Benchmarks consumer groups on three combined nodes with one coordination shard:
# offset commits of 100 groups at a steady rate and topic creation, separately and together; and coordinator failover.
# Results are printed and stored in benchmarks/results/groups.txt. For a comparison with Kafka, use benchmarks/compare.sh.
#
#   benchmarks/groups.sh [ROUNDS]       (default: 3)
#
# First: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
rounds=${1:-3}
export KQ_HEAP_OPTS=-Xmx1g
results=$root/benchmarks/results/groups.txt
distribution=$(printf '%s\n' "$root"/deploy/target/kq-*/ | tail -n 1)
KQ=${distribution}bin/kq
class_path="$root/benchmarks/jmh/target/classes:$root/benchmarks/jmh/target/lib/*"
[[ -d $root/benchmarks/jmh/target/lib ]] || {
  printf 'error: the benchmarks are not built\n  next: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package\n' >&2
  exit 1
}
[[ -f ${distribution}lib/server.jsa ]] || "${distribution}lib/make-archives" > /dev/null
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-groups.XXXXXX")
base=25492
nodes=()
cleanup() {
  local pid
  for pid in "${nodes[@]}"; do kill -9 "$pid" 2> /dev/null || true; done
  wait 2> /dev/null || true
  rm -rf "$work"
}
trap cleanup EXIT

export KQ_BOOTSTRAP_SERVER=127.0.0.1:$base
all="127.0.0.1:$base,127.0.0.1:$((base + 10)),127.0.0.1:$((base + 20))"
start_cluster() {
  local id i peers=""
  for id in 0 1 2; do peers="$peers${peers:+,}$id@127.0.0.1:$((base + 10 * id + 2))"; done
  for id in 0 1 2; do
    printf '%s\n' "node.id=$id" "data.dirs=$work/data-$id" "listeners=127.0.0.1:$((base + 10 * id))" \
      "metadata.listener=127.0.0.1:$((base + 10 * id + 1))" "node.listener=127.0.0.1:$((base + 10 * id + 2))" \
      "admin.listener=127.0.0.1:$((base + 10 * id + 3))" "metadata.peers=$peers" "coordination.shards=1" > "$work/$id.properties"
    "$KQ" server start --config "$work/$id.properties" > "$work/$id.out" 2>&1 &
    nodes[$id]=$!
  done
  for ((i = 0; i < 60; i++)); do "$KQ" cluster health > /dev/null 2>&1 && return; sleep 0.5; done
  printf 'error: the cluster does not start\n' >&2
  exit 1
}
say() { printf '%s\n' "$*" | tee -a "$results"; }
# A probe lives for seconds: its optimizing compiler would take the processors from the nodes for most of them.
probe() { java -Xmx2g -XX:TieredStopAtLevel=1 -cp "$class_path" "io.kq.benchmark.$@"; }

start_cluster
"$KQ" topics --create --topic one --partitions 1 --replication-factor 1 > /dev/null
: > "$results"
say "# $(date -u +%Y-%m-%d), $(git -C "$root" rev-parse --short HEAD), $(nproc) processors, $rounds rounds"
say "# Latency of 20,000 commits/s (100 groups, 4 connections) and of topic creation, after a four-minute warm-up"
# For so long the optimizing compilers of three nodes on two processors are at work.
java -Xmx2g -cp "$class_path" io.kq.benchmark.group.Commits "$all" one 100 20000 5 20 "$rounds" | tee -a "$results"
say "# Commits across kill -9 of the coordinator, ms"
probe group.CoordinatorDeath "$all" one death KILL "${nodes[@]}" | tee -a "$results"
