#!/usr/bin/env bash
# Measures the CPU and memory of an idle node with many partitions, in three intervals of 30 s. The first starts two minutes
# after ten records per partition were written.
#
#   benchmarks/idle.sh [PARTITIONS]        default: 10000; KQ_JAVA_HOME chooses the Java, KQ_HEAP_OPTS the heap
#
# Uses the distribution of this checkout: mvn -q -Dfast -DskipTests -pl deploy -am package.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
partitions=${1:-10000}
# shellcheck source=one-node.sh
. "$root/benchmarks/one-node.sh"

ticks_of() { sed 's/.*) //' "/proc/$1/stat" | awk '{ print $12 + $13 }'; } # user and system time, in hundredths of a second

start_node
"$home/bin/kq" topics --create --topic t --partitions "$partitions" >"$work/out"
seq -f '%.0f:value' $((partitions * 10)) | "$home/bin/kq" produce --topic t --property parse.key=true --property key.separator=:
sleep 120

echo "idle node with $partitions partitions, Java $kq_version, $(nproc) processors"
for _ in 1 2 3; do
  before=$(ticks_of "$node")
  sleep 30
  awk -v ticks=$(($(ticks_of "$node") - before)) '/^VmRSS/ { printf "%.1f %% of a core, %.0f MiB\n", ticks / 30, $2 / 1024 }' "/proc/$node/status"
done
