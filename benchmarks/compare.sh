#!/usr/bin/env bash
# kq beside Apache Kafka on this machine: the same measurements, in turn, each through the product's own Java client.
#
#   benchmarks/compare.sh [--quick | --fsync | --growth | --machine | --bound | --nats] [--rows PATTERN]
#
#   --quick     one short round of the main rows: less than 10 minutes
#   --fsync     every row with flush=fsync on all of kq's nodes; a plain run has that for rates and latencies of writes
#   --growth    other rows, on how cost grows with partitions, topics, producers and nodes
#   --machine   not beside Kafka, but beside a bare log with nothing but sockets, checksums and files
#   --bound     that bare log beside Kafka: how much of a goal this machine allows
#   --nats      latency beside NATS JetStream; needs nats-server
#   --rows      those rows of benchmarks/compare/rows.txt (growth.txt, ...) that the pattern (egrep) is found in
#
# Needs a JDK and Maven, which fetches Kafka. Prints one table and keeps it in benchmarks/results/compare.md, and every single figure with
# the settings in compare.txt (compare-quick.*, growth.*, ... for the others); rows that were not measured again stay.
# The nodes' logs of the last run stay in benchmarks/jmh/target/compare-logs.
# What each row means and what is fair about it: docs/internals/performance.md.
#
# Env: KQ_JAVA_HOME (the Java of both; else the newest JDK here), ROUNDS, SECONDS_EACH and WARM_UP (of throughput), NODES_WARM_UP (once for each cluster), HEAP (of each node, default 1g), PORT_BASE, TMPDIR (the disk),
# KAFKA_SOCKET_BYTES (buffers of Kafka's sockets instead of its defaults; -1: as the kernel tunes them, like kq's; such a run keeps files of its own).
# shellcheck disable=SC2034 # the parts use them
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
parts=$root/benchmarks/compare
probes=$root/benchmarks/jmh/target
logs=$probes/compare-logs

say() { printf '%s %s\n' "$(date +%T)" "$*" >&2; }
refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

quick='' pattern='' kind=compare own=kq other=kafka
while (($# > 0)); do
  case $1 in
    --quick) quick=-quick ;;
    --fsync) kind=fsync ;;
    --growth) kind=growth ;;
    --machine) kind=machine other=bare ;;
    --bound) kind=bound own=bare ;;
    --nats) kind=nats other=nats ;;
    --rows) pattern=${2:?--rows PATTERN} && shift ;;
    *) refuse "what is $1?" "benchmarks/compare.sh [--quick | --fsync | --growth | --machine | --bound | --nats] [--rows PATTERN]" ;;
  esac
  shift
done
ROUNDS=${ROUNDS:-$([[ $quick ]] && echo 1 || echo 3)}
SECONDS_EACH=${SECONDS_EACH:-$([[ $quick ]] && echo 3 || echo 8)}
WARM_UP=${WARM_UP:-$([[ $quick ]] && echo 2 || echo 15)}
NODES_WARM_UP=${NODES_WARM_UP:-$([[ $quick ]] && echo 10 || echo 60)}
READ_RECORDS=$([[ $quick ]] && echo 1000000 || echo 3000000) # in a topic that is read
# On two slow processors these take seven to nine minutes with the build. Who adds one times the run, in a new clone.
QUICK_CASES=(start-1-6-TERM write-3-1024-tuned write-3-1024-default latency-3 gap-3-KILL-other)
HEAP=${HEAP:-1g} PORT_BASE=${PORT_BASE:-26200}
[[ ${KAFKA_SOCKET_BYTES:--1} =~ ^(-1|[1-9][0-9]{0,8})$ ]] || refuse "KAFKA_SOCKET_BYTES is $KAFKA_SOCKET_BYTES" "give a number of bytes, or -1"
results=$root/benchmarks/results/$kind$quick${KAFKA_SOCKET_BYTES:+-sockets-${KAFKA_SOCKET_BYTES/-1/kernel}}
rows_file=$([[ $kind == compare || $kind == fsync ]] && echo rows.txt || echo "$kind.txt")
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-compare.XXXXXX")

failed=()
declare -A boot pid count topics partitions class_path program client ask hear # by product; pid by node
for part in "$parts"/*.sh; do
  # shellcheck source=/dev/null
  . "$part"
done
cleanup() {
  local process product
  trap '' INT TERM # once is enough
  for process in $(jobs -p); do pkill -9 -P "$process" || true; done # a measurement beside us
  for product in "$other" "$own"; do end_cluster "$product"; done
  rm -rf "$work"
}
trap cleanup EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

newest_java() { # the newest JDK of this machine
  local home newest=0
  for home in /usr/lib/jvm/*; do
    if kq_try_java "$home" "$home" javac && ((kq_major > newest)); then
      newest=$kq_major
      export KQ_JAVA_HOME=$home
    fi
  done
}

build() {
  say "building"
  (cd "$root" && mvn -q -B -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package)
  # shellcheck source=../deploy/src/main/dist/lib/find-java.sh
  . "$root/deploy/src/main/dist/lib/find-java.sh"
  if [[ ! ${KQ_JAVA_HOME:-} ]]; then newest_java; fi
  kq_find_java javac || refuse "there is no JDK" "install one or set KQ_JAVA_HOME"
  JAVA=$kq_java_home/bin/java
  KQ=$(printf '%s\n' "$root"/deploy/target/kq-*/bin/kq | tail -n 1)
  "${KQ%/bin/kq}/lib/make-archives" > /dev/null # for this Java
  class_path[kq]=$probes/classes:$probes/lib/*
  program[kq]=io.kq.benchmark.compare.KqProduct
  "${other}_build"
  if [[ $own != kq ]]; then "${own}_build"; fi
}

build_adapter() { # build_adapter PRODUCT CLASS: its jars from Maven's repository; and compiles our side of it
  local home=$root/benchmarks/$1
  if [[ ! -d $home/target/lib || $home/pom.xml -nt $home/target/lib ]]; then
    say "fetching $1"
    rm -rf "$home/target"
    mvn -q -B -f "$home/pom.xml" dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$home/target/lib"
  fi
  mkdir -p "$home/target/classes"
  "${JAVA}c" -nowarn -d "$home/target/classes" -cp "$home/target/lib/*:$probes/classes" "$home/src/main/java/io/kq/benchmark/$1"/*.java
  class_path[$1]=$home/target/classes:$probes/classes:$home/target/lib/*
  program[$1]=io.kq.benchmark.$1.$2
}

found() { # found PRODUCT "FIGURE VALUE FIGURE VALUE ...": keeps them as samples of the case that runs
  local words i row names=("$case${flush:+-$flush}")
  if [[ ! $2 ]]; then # An hour is not lost with one measurement; the run fails at its end.
    failed+=("$case of $1")
    return 0
  fi
  if [[ $1 == "$other" && $synced ]]; then names+=("$case-fsync"); fi # beside both
  read -r -a words <<< "$2"
  for row in "${names[@]}"; do
    for ((i = 0; i < ${#words[@]}; i += 2)); do
      printf '%s.%s\t%s\t%s\t%s\n' "$row" "${words[i]}" "$1" "${words[i + 1]}" "$run" >> "$work/samples"
    done
  done
  say "${names[0]} $1: $2"
}

settings() {
  cat << END
# benchmarks/compare.sh, last run $(date -u +%FT%TZ) at kq $run, beside $("${other}_name")
# $(nproc) processors, $(awk '/^MemTotal/ { printf "%.0f", $2 / 1048576 }' /proc/meminfo) GiB, Linux $(uname -r), Java $("$JAVA" -version 2>&1 | sed -n '1s/.*"\(.*\)".*/\1/p'), load $load when it began, memory $(kill -0 "${holder:-none}" 2> /dev/null || echo 'not ')kept full
# $ROUNDS rounds (latencies, topics, idling, and writes without fsync: twice as many) of $SECONDS_EACH s after $WARM_UP s of warm-up (latencies, and writes to three nodes: twice that; once for each client), nodes warm after $NODES_WARM_UP s of writes; nodes $HEAP of heap, clients 512m; 6 partitions, 1 GiB segments, written to the
# page cache and not forced to disk (but kq with fsync $([[ $kind == fsync ]] && echo 'in all rows' || echo 'where a row says so')), acks=all, idempotent, 2 of 3 in sync; tuned: 256 KiB batches, 5 ms linger
# Kafka's socket buffers: ${KAFKA_SOCKET_BYTES:-its defaults}, kq's: the kernel's; JVM options as each product's scripts set them, kq's with its archive of classes and huge pages
END
}

keep() { # merges the samples of this run into the kept ones, and makes the table
  touch "$results.txt"
  {
    settings
    awk -F '\t' 'NR == FNR { again[$1]; print; next } !/^#/ && !($1 in again)' "$work/samples" "$results.txt"
  } > "$work/all"
  cp "$work/all" "$results.txt"
  {
    settings | sed 's/^# //'
    echo
    table "$rows_file"
  } > "$results.md"
  if [[ $results == */compare ]]; then show; fi
}

rows_of() { # rows_of FILE. With fsync kq is to hold Kafka's own figure, and aims at what it holds without
  if [[ $kind != fsync ]]; then cat "$parts/$1" && return; fi
  awk -F '|' -v OFS='|' '!/^#|-fsync\./ { if ($5 ~ /[0-9]/) { $6 = $5; $5 = " 1x " } print }' "$parts/$1"
}

table() { # table ROWS [COLUMNS]
  rows_of "$1" > "$work/rows"
  grep -v '^#' "$results.txt" | awk -v columns="${2:-}" -v own="$own" -v other="$other" -v rowsFile="$work/rows" -f "$parts/report.awk" - "$work/rows"
}

show() { # the README's table, between its marks
  table readme.txt 5 > "$work/table"
  sed -i -e "/<!-- benchmarks\/compare.sh -->/r $work/table" -e '/<!-- benchmarks\/compare.sh -->/,/<!-- end -->/{/^|/d}' "$root/README.md"
}

chosen() { # of the rows on stdin
  if [[ $quick && $rows_file == rows.txt && ! $pattern ]]; then grep -E "^($(IFS='|' && echo "${QUICK_CASES[*]}"))\."; else grep -E -- "${pattern:-.}"; fi
}

ticks() { awk 'NR == 1 { print $9, $2 + $3 + $4 + $5 + $6 + $7 + $8 + $9 }' /proc/stat; } # that a host took from this machine, and all

take_turn() { # take_turn PRODUCT KIND ARGUMENT...: one round, and the per cent of the processors that a host took meanwhile
  local before
  before=$(ticks)
  "case_$2" "$1" "${@:3}"
  found "$1" "$(echo "$before $(ticks)" | awk '{ printf "stolen %.1f", 100 * ($3 - $1) / ($4 - $2 + 1) }')"
}

run_case() { # run_case CASE: in turn, as often as there are rounds
  local words product synced='' short=1 rounds
  case=$1
  IFS=- read -r -a words <<< "$case"
  if [[ " ${rows[*]} " == *" $case-fsync "* ]]; then synced=1; fi
  [[ $case =~ ^(start|idle|fresh)- ]] || clusters "${words[1]}" # those have nodes of their own
  # More and shorter rounds are fairer where a machine's speed varies, or one pause of a collector or compiler is much of a figure.
  if [[ ! $quick && $case =~ ^(write|latency|paced|topics|idle)- && $kind-$case != fsync-write-* ]]; then short=2; fi
  rounds=$((short * ROUNDS))
  for ((round = 1; round <= rounds; round++)); do
    flush=''
    for product in "$other" "$own"; do take_turn "$product" "${words[@]}"; done
    if [[ $synced && ($case != write-* || $((round % 2)) == 1) ]]; then flush=fsync && take_turn kq "${words[@]}"; fi
  done
  keep
}

main() {
  local rows cases each
  load=$(cut -d ' ' -f 1 /proc/loadavg)
  run=$(git -C "$root" rev-parse --short HEAD)
  mapfile -t rows < <(rows_of "$rows_file" | grep -v '^#' | chosen | sed 's/\..*//' | uniq)
  ((${#rows[@]} > 0)) || refuse "no row has $pattern" "look at benchmarks/compare/$rows_file"
  mapfile -t cases < <(printf '%s\n' "${rows[@]%-fsync}" | awk '!seen[$0]++')
  build
  if [[ ! $quick ]]; then hold_memory "$JAVA" "${class_path[kq]}"; fi # where it matters, it takes up to a minute
  rm -rf "$logs" && mkdir "$logs"
  for each in "${cases[@]}"; do run_case "$each"; done
  cat "$results.md"
  ((${#failed[@]} == 0)) || refuse "measurements failed, their rows have fewer rounds or older figures: ${failed[*]}" "see why above; repeat them with --rows"
}
main
