#!/usr/bin/env bash
# Runs the JMH microbenchmarks in under 2 minutes and prints time and heap bytes per operation. Stores nothing.
#
#   benchmarks/jmh.sh [REGEX] [OPTIONS OF JMH]...    such as: benchmarks/jmh.sh Producer -wi 3 -i 10
#
# First: mvn -q -Dfast -DskipTests -pl benchmarks/jmh -am package. KQ_JAVA_HOME chooses the Java, TMPDIR the disk.
# Sizes are small here; benchmarks/log-store.sh has the measurements of the log store that are worth keeping.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
target=$root/benchmarks/jmh/target
if [[ ! -d $target/classes/META-INF || ! -d $target/lib ]]; then
  printf 'error: the benchmarks are not built\n  next: mvn -q -Dfast -DskipTests -pl benchmarks/jmh -am package\n' >&2
  exit 1
fi
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-jmh.XXXXXX")
trap 'rm -rf "$work"' EXIT
options=("${@:2}")
((${#options[@]} > 0)) || options=(-wi 2 -i 3)
"${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}java" -Dkq.benchmark.directory="$work" -cp "$target/classes:$target/lib/*" \
  org.openjdk.jmh.Main "${1:-(Batch|Producer|Append|IndexLookup|Assignor)Benchmark}" -foe true \
  -jvmArgsAppend "-Dkq.benchmark.directory=$work" -prof gc -w 1 -r 1 \
  -p batchBytes=65536 -p background=NONE -p partitions=100 -p entriesPerPartition=1000 "${options[@]}"
