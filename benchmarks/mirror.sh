#!/usr/bin/env bash
# Compares a mirror with MirrorMaker 2, from one Kafka broker to one kq node on loopback, in about five minutes.
# docs/measurements/benchmarks.md describes the figures.
#
#   benchmarks/mirror.sh [--quick] [backlog] [lag] [promotion]      (default: all three)
#   benchmarks/mirror.sh [--quick] schemas                          a fenced promotion with and without a registry
#
#   --quick   small rounds, to see that it works
#
# Env: KQ (the launcher, default ./kq), KEEP=1 keeps the data and logs. Maven downloads Kafka.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
examples=$root/examples/systems
out=$root/examples/target/mirror-benchmark

is_quick=false main=MirrorBenchmark rows=()
for argument; do
  case $argument in
    --quick) is_quick=true ;;
    backlog | lag | promotion) rows+=("$argument") ;;
    schemas) main=FencedPause ;;
    *)
      printf 'error: unknown argument %s\n  next: benchmarks/mirror.sh [--quick] [backlog] [lag] [promotion]\n' "$argument" >&2
      exit 2
      ;;
  esac
done
if [[ $main == FencedPause ]] && ((${#rows[@]} > 0)); then
  echo 'error: schemas needs a source with ACLs, so it runs alone' >&2
  exit 2
fi
((${#rows[@]} > 0)) || rows=(backlog lag promotion)

# The launcher of a checkout builds kq first.
"${KQ:=$root/kq}" --version
mkdir -p "$out"
if [[ ! $out/jars -nt $examples/pom.xml ]]; then
  mvn -B -q -f "$examples/pom.xml" -Pmirror dependency:build-classpath -Dmdep.outputFile="$out/jars"
  touch "$out/jars"
fi
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$(<"$out/jars")" -sourcepath "$examples/common" -d "$out/classes" \
  "$root"/benchmarks/mirror/*.java

work=$(mktemp -d "${TMPDIR:-/tmp}/kq-mirror.XXXXXX")
trap 'if [[ ${KEEP-} ]]; then echo "data and logs: $work"; else rm -rf "$work"; fi' EXIT
# Without C2, whose compilations would compete with the processes that are measured.
KQ_CONF_MIRROR_CONFIG_DIR=$work KQ_HEAP_OPTS='-Xms1g -Xmx1g' \
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m -Xmx512m -cp "$out/classes:$(<"$out/jars")" \
  -Dlog4j2.configurationFile="$examples/common/log4j2.properties" -Djava.io.tmpdir="$work" -Dexample.sources="$examples" \
  -Dexample.launcher="$(realpath -s "$(command -v "$KQ")")" -Dexample.brokers=1 -Dexample.bootstrap= -Dexample.quick="$is_quick" \
  "$main" "${rows[@]}" 2>"$work/benchmark.log" || { tail -n 15 "$work"/*.log >&2 && exit 1; }
