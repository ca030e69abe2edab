#!/usr/bin/env bash
# Benchmarks the log store. Results are printed and stored in benchmarks/results/, with the machine, commit and command.
#
#   benchmarks/log-store.sh append [ROUNDS]              appends, compared with a bare loop of CRC32C and FileChannel.write
#   benchmarks/log-store.sh fill DIRECTORY PARTITIONS GIB    creates the data for `open`
#   benchmarks/log-store.sh open DIRECTORY PARTITIONS    time to open it after a clean shutdown and after kill -9
#
# Build first: mvn -q -Dfast -DskipTests -pl benchmarks/jmh -am package. KQ_JAVA_HOME selects the Java, TMPDIR the disk.
# Each takes under 5 minutes. As root, `open` also measures with the page cache dropped.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
classes=$root/benchmarks/jmh/target/classes
results=$root/benchmarks/results
java=${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}java
class_path="$classes:$root/benchmarks/jmh/target/lib/*"
usage() { sed -n '4,6s/^# *//p' "${BASH_SOURCE[0]}" >&2 && exit 2; }
(($# > 0)) || usage
if [[ ! -d $classes/META-INF || ! -d $root/benchmarks/jmh/target/lib ]]; then
  printf 'error: the benchmarks are not built\n  next: mvn -q -Dfast -DskipTests -pl benchmarks/jmh -am package\n' >&2
  exit 1
fi
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-log-store.XXXXXX")
writer=
finish() {
  if [[ -n $writer ]]; then kill -9 "$writer" 2>/dev/null || true; fi
  rm -rf "$work"
}
trap finish EXIT

head_lines() { # head_lines COMMAND...: what all figures depend on
  echo "# benchmarks/log-store.sh $*"
  echo "# $(date -u +%FT%TZ) kq $(git -C "$root" rev-parse --short HEAD 2>/dev/null || echo unknown)$(
    [[ -z $(git -C "$root" status --porcelain 2>/dev/null) ]] || echo ' and changes')"
  echo "# $(nproc) processors ($(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1)), $(
    awk '/^MemTotal/ {printf "%.0f GiB", $2 / 1048576}' /proc/meminfo), Linux $(uname -r), $(
    findmnt -no FSTYPE -T "$work"), $("$java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/Java \1/p'), load $(
    cut -d ' ' -f 1 /proc/loadavg)"
}
jmh() { # jmh ARGUMENTS...: one run of JMH; its rows as CSV on stdout
  rm -f "$work/rows.csv"
  "$java" -Dkq.benchmark.directory="$work" -cp "$class_path" org.openjdk.jmh.Main \
    -foe true -jvmArgsAppend "-Dkq.benchmark.directory=$work" -rf csv -rff "$work/rows.csv" "$@" >"$work/jmh.log" ||
    { cat "$work/jmh.log" >&2 && exit 1; }
  tr -d '"' <"$work/rows.csv"
}
process() { "$java" -Xmx512m -cp "$class_path" "io.kq.benchmark.$1" "${@:2}"; }

append() { # append ROUNDS
  local round
  for ((round = 1; round <= $1; round++)); do
    jmh AppendBenchmark -prof gc
  done >"$work/all.csv"
  awk -F, '
    /^Benchmark/ {round++}
    $1 ~ /\.(log|bareLoop)$/ {time[$8 "," $9, round, $1 ~ /log$/] = $5; cases[$8 "," $9]}
    $1 ~ /log:.*gc.alloc.rate.norm$/ {bytes[$8 "," $9] += $5 / (536870912 / $9)}
    END {
      print "background batch     log MiB/s  bare MiB/s   log/bare by round          median   heap bytes per batch"
      for (c in cases) {
        split(c, is, ",")
        n = 0; all = ""
        for (r = 1; r <= round; r++) {
          ratio[++n] = time[c, r, 0] / time[c, r, 1]
          all = all sprintf("%6.2f", ratio[n])
        }
        for (i = 1; i <= n; i++) for (j = i + 1; j <= n; j++) if (ratio[j] < ratio[i]) {t = ratio[i]; ratio[i] = ratio[j]; ratio[j] = t}
        printf "%-8s %7d  %10.0f  %10.0f   %-24s %8.2f   %8.0f\n", is[1], is[2],
          512000 / time[c, round, 1], 512000 / time[c, round, 0], all, ratio[int((n + 1) / 2)], bytes[c] / round
      }
    }' "$work/all.csv" | { IFS= read -r title && echo "$title" && sort -k1,1r -k2,2n; }
}
data_in() { awk '/^(Dirty|Cached):/ {printf "%s %d MiB  ", $1, $2 / 1024}' /proc/meminfo; }
drop_caches() { sync && { echo 3 >/proc/sys/vm/drop_caches; } 2>/dev/null; }
kill_a_writer() { # kill_a_writer DIRECTORY PARTITIONS: after 20 s at 100 MiB/s, within the interval of syncs
  local wrote=0
  # exec: else the shell around it would be what is killed.
  (exec "$java" -Xmx512m -cp "$class_path" io.kq.benchmark.StoreProcess write "$1" "$2" 100) >"$work/wrote" 2>&1 &
  writer=$!
  while ((wrote < 2000)); do
    sleep 0.2
    kill -0 "$writer" 2>/dev/null || { cat "$work/wrote" >&2 && exit 1; }
    wrote=$(sed -n 's/^wrote mib=//p' "$work/wrote" | tail -n 1)
    wrote=${wrote:-0}
  done
  kill -9 "$writer"
  wait "$writer" 2>/dev/null || true
  writer=
  echo "  killed -9 after $wrote MiB in 20 s; page cache: $(data_in)"
}
open() { # open DIRECTORY PARTITIONS
  local i
  echo "$2 partitions, $(du -sm "$1" | cut -f 1) MiB, $(find "$1" -name '*.log' -path '*/partitions/*' | wc -l) segments"
  for i in 1 2 3; do process StoreProcess open "$@"; done
  kill_a_writer "$@"
  process StoreProcess open "$@"
  if drop_caches; then
    echo "  page cache dropped"
    process StoreProcess open "$@"
    kill_a_writer "$@"
    drop_caches
    echo "  page cache dropped"
    process StoreProcess open "$@"
  fi
}

keep() { # keep NAME COMMAND...: into a results file
  { head_lines "${given[@]}" && "${@:2}"; } | tee "$results/log-store-$1.txt"
}
given=("$@")
case $1 in
  append) keep append append "${2:-3}" ;;
  fill) process StoreProcess fill "$2" "$3" $(($4 * 1024)) ;;
  open) keep "open-$3-partitions-$(($(du -sm "$2" | cut -f 1) / 1000))-gb" open "$2" "$3" ;;
  *) usage ;;
esac
