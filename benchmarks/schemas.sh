#!/usr/bin/env bash
# Measures the schema registry on one node with the default heap. Results are printed and stored in
# benchmarks/results/schemas.txt.
#
#   benchmarks/schemas.sh [ROUNDS]        default: 7
#
#   lookup    REST lookups by id at 1,000 and at 100,000 versions. Target: within 1.5x.
#   produce   uncompressed gRPC produce throughput without and with id validation. Target: under 10% less.
#   unused    start time and idle memory against BASELINE, a distribution built from a commit without the registry.
#             Target: under 5% more. Skipped if BASELINE is not set.
#
# First: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package. It takes about 20 minutes and 20 GiB of disk.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
rounds=${1:-7}
results=$root/benchmarks/results/schemas.txt
# shellcheck source=one-node.sh
. "$root/benchmarks/one-node.sh"
# shellcheck source=../system-tests/claims.sh
. "$root/system-tests/claims.sh"
own=$home

report() { tee -a "$results"; }
load() { "$kq_java_home/bin/java" -cp "$root/benchmarks/jmh/target/classes:$root/benchmarks/jmh/target/lib/*" "io.kq.benchmark.schema.$1" "${@:2}"; }
stop_node() {
  kill "$node"
  wait "$node" || true
  node=
  rm -rf "$work/data" "$work/node"
}
median() { cut -d ' ' -f "$2" "$work/$1" | sort -n | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'; }

measure_start() { # measure_start DISTRIBUTION FILE: appends milliseconds and KiB
  local began ready
  home=$1
  [[ -f $home/lib/server.jsa ]] || "$home/lib/make-archives" >/dev/null
  printf '%s\n' node.id=0 "data.dirs=$work/data" {listeners,node.listener,metadata.listener,admin.listener}=127.0.0.1:0 >"$work/start.properties"
  began=$(date +%s%N)
  KQ_LOG_DIR=$work/logs "$home/bin/kq" server start --config "$work/start.properties" >"$work/node" 2>&1 </dev/null &
  node=$!
  until grep -qs ' ready ' "$work/node"; do
    kill -0 "$node"
    sleep 0.01
  done
  ready=$(date +%s%N)
  sleep 10
  echo "$(((ready - began) / 1000000)) $(awk '/^VmRSS/ { print $2 }' "/proc/$node/status")" >>"$work/$2"
  stop_node
}

echo "# $(date -u +%Y-%m-%d), $(git -C "$root" rev-parse --short HEAD), Java $kq_version, $(nproc) processors, medians of $rounds rounds" >"$results"

port=$(free_base 1)
KQ_CONF_SCHEMA_REGISTRY_LISTENER=127.0.0.1:$port start_node
load LookupById "$KQ_BOOTSTRAP_SERVER" "http://127.0.0.1:$port" "$rounds" | report
stop_node

start_node
load ValidatedProduce "$KQ_BOOTSTRAP_SERVER" "$rounds" | report
stop_node

if [[ ${BASELINE-} ]]; then
  for ((round = 0; round < rounds; round++)); do
    measure_start "$BASELINE" without
    measure_start "$own" with
  done
  awk -v a="$(median without 1)" -v b="$(median with 1)" -v c="$(median without 2)" -v d="$(median with 2)" 'BEGIN {
    printf "start_ms baseline %d unused_registry %d ratio %.3f\n", a, b, b / a
    printf "idle_mib baseline %.0f unused_registry %.0f ratio %.3f\n", c / 1024, d / 1024, d / c }' | report
fi
