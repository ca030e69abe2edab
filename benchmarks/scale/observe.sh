#!/usr/bin/env bash
# Measures what a one-topic client, the kq command, the console and /metrics cost in a running cluster.
# Prints tab-separated lines of figure, size, value and unit. Exits 1 if a measurement failed, after printing the others.
# The method is in benchmarks/scale/observe.md.
#
#   benchmarks/scale/observe.sh CLIENT_ADDRESS ADMIN_HTTP_ADDRESS PARTITIONS TOPIC
#
# First: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
if [[ $# -ne 4 || ! $3 =~ ^[0-9]+$ ]]; then
  echo 'usage: benchmarks/scale/observe.sh CLIENT_ADDRESS ADMIN_HTTP_ADDRESS PARTITIONS TOPIC' >&2
  exit 2
fi
distribution=$(printf '%s\n' "$root"/deploy/target/kq-*/ | tail -n 1)
[[ -d $root/benchmarks/jmh/target/lib && -x ${distribution}bin/kq ]] || {
  printf 'error: the benchmarks are not built\n  next: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package\n' >&2
  exit 1
}

# The serial collector without dead space or allocation buffers reports the live heap exactly.
exec java -Xmx256m -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -XX:-UseTLAB -XX:TieredStopAtLevel=1 \
  -cp "$root/benchmarks/jmh/target/classes:$root/benchmarks/jmh/target/lib/*" \
  io.kq.benchmark.scale.observe.Observe "${distribution}bin/kq" "$@"
