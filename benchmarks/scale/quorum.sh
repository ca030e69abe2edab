#!/usr/bin/env bash
# Measures the control plane: three voter processes and up to 500 lightweight brokers with up to 1,000,000 partitions.
# The method is in benchmarks/scale/quorum.md.
#
#   benchmarks/scale/quorum.sh                          all sizes; rewrites benchmarks/results/scale-quorum.txt
#   benchmarks/scale/quorum.sh --quick                  one small size, without observe.sh; prints only
#   benchmarks/scale/quorum.sh BROKERS/PARTITIONS...    these sizes; prints only
#
# First: mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)

fail() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

results=
observer=()
[[ ! -f $root/benchmarks/scale/observe.sh ]] || observer=("$root/benchmarks/scale/observe.sh")
if (($# == 0)); then
  sizes=(30/10000 100/100000 500/1000000)
  results=$root/benchmarks/results/scale-quorum.txt
elif [[ $* == --quick ]]; then
  sizes=(9/1000)
  observer=()
else
  sizes=("$@")
fi
for size in "${sizes[@]}"; do
  [[ $size =~ ^[0-9]+/[0-9]+$ ]] || fail "'$size' is not a size" "pass --quick, or sizes such as 100/100000"
done

distribution=$(printf '%s\n' "$root"/deploy/target/kq-*/ | tail -n 1)
broker_jars=("$distribution"lib/kq-broker-*.jar)
[[ -d $root/benchmarks/jmh/target/lib && -f ${broker_jars[0]} ]] ||
  fail "the benchmarks are not built" "mvn -q -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package"
class_path="$root/benchmarks/jmh/target/classes:$root/benchmarks/jmh/target/lib/*:$(IFS=: && echo "${broker_jars[*]}")"

# The smallest heap whose default max.partitions admits a million partitions.
voter_heap=-Xmx4g
# With C2, four JVMs on a small machine spend the whole run compiling, and larger sizes run on better code than smaller ones.
compiler=-XX:TieredStopAtLevel=1
archive=without
[[ ! -f ${distribution}lib/server.jsa ]] || archive=with
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-scale-quorum.XXXXXX")

{
  printf '# %s: %s, %s CPUs, %s GiB, Java %s, ' "$(git -C "$root" rev-parse --short HEAD)" "$(date -u +%Y-%m-%d)" "$(nproc)" \
    "$(awk '/^MemTotal/ { printf "%.0f", $2 / 1048576 }' /proc/meminfo)" "$(java -version 2>&1 | awk -F '"' '/version/ { print $2 }')"
  printf '3 controller-only voters with %s and default settings, C1 compiler only, %s a class archive, RF 3, brokers/partitions %s\n' \
    "$voter_heap" "$archive" "${sizes[*]}"
} | tee "$work/results"

failed=()
for size in "${sizes[@]}"; do
  status=0
  directory=$(mktemp -d "$work/${size/\//-}.XXXXXX")
  KQ_HEAP_OPTS=$voter_heap KQ_JVM_OPTS="$compiler ${KQ_JVM_OPTS-}" \
    java "$compiler" -Xms1g -Xmx4g -XX:+UseG1GC -XX:MaxTenuringThreshold=1 -Dio.netty.leakDetection.level=disabled \
    -cp "$class_path" io.kq.benchmark.scale.quorum.QuorumScale \
    "${distribution}bin/kq" "$directory" "${size%/*}" "${size#*/}" "${observer[@]}" | tee -a "$work/results" || status=$?
  case $status in
    0) ;;
    3) failed+=("$size") ;;
    *) fail "the run with $size brokers/partitions failed" "read the voters' logs in $directory" ;;
  esac
done
[[ -z $results ]] || cp "$work/results" "$results"
((${#failed[@]} == 0)) || fail "a check failed at ${failed[*]}" "read the errors above, and the voters' logs in $work"
rm -rf "$work"
