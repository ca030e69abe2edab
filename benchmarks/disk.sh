#!/usr/bin/env bash
# Measures this machine's file write throughput without sockets, checksums or Java. Three replicas on one disk get a third each.
#
#   benchmarks/disk.sh [WARM_UP_SECONDS]...   default: 30 2 2 2, like the rounds of compare.sh; 8 s are measured after each
#
# As many writers as three nodes have replicas of six partitions, into the page cache, 256 KiB at a time.
# Env: TMPDIR (the disk; it needs room for 40 s of writes).
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-disk.XXXXXX")
# shellcheck source=compare/memory.sh
. "$root/benchmarks/compare/memory.sh"
trap 'rm -f "$work/go"; wait; rm -rf "$work"' EXIT
head -c 16M /dev/urandom > "$work/piece" # a virtual disk may skip zeros

write() { while [[ -e $work/go ]]; do dd if="$work/piece" bs=256K status=none; done > "$1"; }
written() { stat -c %s "$work"/*.log | awk -v now="$(date +%s.%N)" '{ bytes += $1 } END { printf "%s %.0f", now, bytes }'; }

(cd "$root" && mvn -q -B -Dfast -DskipTests -pl benchmarks/jmh -am package)
hold_memory java "$root/benchmarks/jmh/target/classes:$root/benchmarks/jmh/target/lib/*"
(($# > 0)) || set -- 30 2 2 2
for warm_up in "$@"; do
  full_memory
  touch "$work/go"
  writers=()
  for ((i = 0; i < 18; i++)); do
    write "$work/$i.log" &
    writers+=($!)
  done
  sleep "$warm_up"
  before=$(written)
  sleep 8
  after=$(written)
  rm "$work/go"
  for writer in "${writers[@]}"; do wait "$writer"; done # no figure if one has failed
  echo "$before $after" | awk -v warm="$warm_up" '{
    rate = ($4 - $2) / ($3 - $1)
    printf "after %2d s: %4.0f MB/s, equal to %3.0f k records/s of 1 KiB with 3 replicas\n", warm, rate / 1e6, rate / 3 / 1024 / 1000 }'
  rm "$work"/*.log
done
