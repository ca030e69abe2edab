#!/usr/bin/env bash
# Measures the schema registry on one node. Results are printed and stored in
# benchmarks/results/schemas.txt.
#
#   benchmarks/schemas.sh [--smoke] [ROW...]
#
# --smoke uses tiny sizes that only show that it runs, and stores nothing. Rows that are not measured keep their results.
#
#   lookup    REST lookups by id at 1,000 and at 100,000 versions, which need a heap of 2 GiB.
#   produce   uncompressed gRPC produce throughput without and with id validation.
#   unused    start time and idle memory against BASELINE, a distribution built from a commit without the registry.
#             Both start without a class archive. Skipped if BASELINE is not set.
#
# First: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package. It takes about 5 minutes, 10 GiB of disk and 1 GiB
# of /dev/shm.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
rounds=21 round_ms=700 starts=11 versions=100000 lookups=30000 idle_s=2 results=$root/benchmarks/results/schemas.txt
if [[ ${1-} == --smoke ]]; then
  rounds=1 round_ms=50 starts=1 versions=1100 lookups=100 idle_s=0 results=
  shift
fi
(($# > 0)) || set -- lookup produce ${BASELINE:+unused}
for row; do
  [[ $row =~ ^(lookup|produce)$ || ($row == unused && ${BASELINE-}) ]] ||
    { echo "usage: [BASELINE=DIRECTORY] benchmarks/schemas.sh [--smoke] [lookup] [produce] [unused]" >&2 && exit 2; }
done
# shellcheck source=../system-tests/claims.sh
. "$root/system-tests/claims.sh"
# Second, because both define finish, and this one's stops the node.
# shellcheck source=one-node.sh
. "$root/benchmarks/one-node.sh"
memory=$(mktemp -d /dev/shm/kq-schemas.XXXXXX)
trap 'finish; rm -rf "$memory"' EXIT

load() { "$kq_java_home/bin/java" -cp "$root/benchmarks/jmh/target/classes:$root/benchmarks/jmh/target/lib/*" "io.kq.benchmark.schema.$1" "${@:2}"; }
stop_node() {
  kill "$node"
  wait "$node" || true
  node=
  rm -rf "$work/data" "$work/node"
}
median() { cut -d ' ' -f "$2" "$work/$1.rounds" | sort -n | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'; }
range() { cut -d ' ' -f "$2" "$work/$1.rounds" | sort -n | sed -n '1p;$p' | paste -s -d -; }

copy_without_archives() { # copy_without_archives DISTRIBUTION NAME
  mkdir "$work/$2"
  tar -c -C "$1" --exclude='*.jsa' . | tar -x -C "$work/$2"
}
measure_start() { # measure_start NAME: appends milliseconds and KiB to NAME.rounds
  local began ready
  printf '%s\n' node.id=0 "data.dirs=$work/data" {listeners,node.listener,metadata.listener,admin.listener}=127.0.0.1:0 >"$work/start.properties"
  began=$(date +%s%N)
  KQ_LOG_DIR=$work/logs "$work/$1/bin/kq" server start --config "$work/start.properties" >"$work/node" 2>"$work/node.err" </dev/null &
  node=$!
  until grep -qs ' ready ' "$work/node"; do
    kill -0 "$node"
    sleep 0.01
  done
  ready=$(date +%s%N)
  sleep "$idle_s"
  echo "$(((ready - began) / 1000000)) $(awk '/^VmRSS/ { print $2 }' "/proc/$node/status")" >>"$work/$1.rounds"
  stop_node
}

# Lookups are served from the heap. The data is in memory only to spare the setup an fsync for each version.
row_lookup() {
  local port
  port=$(free_base 1)
  KQ_HEAP_OPTS=-Xmx2g KQ_CONF_DATA_DIRS=$memory/data KQ_CONF_SCHEMA_REGISTRY_LISTENER=127.0.0.1:$port start_node
  load LookupById "$KQ_BOOTSTRAP_SERVER" "http://127.0.0.1:$port" "$versions" "$lookups"
  stop_node
}

row_produce() {
  start_node
  load ValidatedProduce "$KQ_BOOTSTRAP_SERVER" "$rounds" "$round_ms"
  stop_node
}

row_unused() {
  local round
  copy_without_archives "$BASELINE" without
  copy_without_archives "$home" with
  for ((round = 0; round < starts; round++)); do
    measure_start without
    measure_start with
  done
  awk -v a="$(median without 1)" -v b="$(median with 1)" -v c="$(median without 2)" -v d="$(median with 2)" \
    -v a_range="$(range without 1)" -v b_range="$(range with 1)" 'BEGIN {
    printf "start_ms baseline %d (%s) unused_registry %d (%s) ratio %.3f\n", a, a_range, b, b_range, b / a
    printf "idle_mib baseline %.0f unused_registry %.0f ratio %.3f\n", c / 1024, d / 1024, d / c }'
}

for row; do
  echo "# $(date -u +%Y-%m-%d), $(git -C "$root" rev-parse --short HEAD), Java $kq_version, $(nproc) processors" >"$work/row"
  "row_$row" >>"$work/row"
  cat "$work/row"
  if [[ $results ]]; then
    touch "$results"
    { sed "/^$row: /d" "$results" && sed "s/^/$row: /" "$work/row"; } | sort -s -k 1,1 -o "$results"
  fi
done
