#!/usr/bin/env bash
# Compares a mirror with MirrorMaker 2. Both copy the same compressed backlog from one kq node to a new one, on loopback.
# CPU is that of the target node, plus MirrorMaker's. Time counts from the first copied record, so neither start-up counts.
# Lag is the time from a producer on the source to a consumer on the target. Last, it times the promotion of 1,000 caught-up partitions.
#
#   benchmarks/mirror.sh [RECORDS [SECONDS]]       (of the backlog and of the steady rate; default: 20000000 15)
#
# Env: KQ (the launcher, default ./kq of this checkout).
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
records=${1:-20000000} seconds=${2:-15}
KQ=${KQ:-$root/kq}
source_port=25592 target_port=25602 rest_port=25612
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-mirror.XXXXXX")
pids=()

stop_last() {
  kill -9 "${pids[-1]}" 2> /dev/null || true
  wait "${pids[-1]}" 2> /dev/null || true
  unset 'pids[-1]'
}
trap 'while ((${#pids[@]} > 0)); do stop_last; done; rm -rf "$work"' EXIT

await() { # await COMMAND...: for at most 20 minutes, while the last process lives
  local deadline=$((SECONDS + 1200))
  until "$@"; do
    if ((SECONDS > deadline)) || ! { kill -0 "${pids[-1]}" || "$@"; }; then
      tail -n 5 "$work"/*.log >&2
      echo "error: gave up waiting for: $*" >&2
      exit 1
    fi
    sleep 0.1
  done
}

start_node() { # start_node NAME PORT
  printf '%s\n' node.id=0 "data.dirs=$work/$1" "listeners=127.0.0.1:$2" "metadata.listener=127.0.0.1:$(($2 + 1))" \
    "node.listener=127.0.0.1:$(($2 + 2))" "admin.listener=127.0.0.1:$(($2 + 3))" "mirror.config.dir=$work" > "$work/$1.conf"
  "$KQ" server start --config "$work/$1.conf" > "$work/$1.log" 2>&1 &
  pids+=($!)
  await grep -qs '^kq node 0 ready ' "$work/$1.log"
}
on_source() { "$KQ" -b "127.0.0.1:$source_port" "$@"; }
on_target() { "$KQ" -b "127.0.0.1:$target_port" "$@"; }

millis() { date +%s%3N; }

measure() { # measure NAME COMMAND...: the command starts the copy, once the probe is watching
  echo "$1"
  on_source topics create steady --partitions 1 > /dev/null
  : > "$work/probe.log"
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$(< "$work/jars")" "$root/benchmarks/mirror/CopyProbe.java" \
    "127.0.0.1:$source_port" "127.0.0.1:$target_port" "$records" "$seconds" "${pids[@]:1}" 2>> "$work/probe.log" &
  pids+=($!)
  await grep -q '^watching' "$work/probe.log"
  "${@:2}" > /dev/null
  await test ! -d "/proc/${pids[-1]}"
  wait "${pids[-1]}" || { cat "$work/probe.log" >&2 && exit 1; }
  unset 'pids[-1]'
}

mvn -B -q -f "$root/examples/systems/pom.xml" -Pmirror dependency:build-classpath -Dmdep.outputFile="$work/jars"
start_node source "$source_port"
on_source topics create events --partitions 1 > /dev/null
awk -v n="$records" 'BEGIN { for (i = 0; i < n; i++) printf "{\"id\":%d,\"user\":%d,\"amount\":%f,\"state\":\"paid\"}\n", i, rand() * 1e6, rand() }' |
  on_source produce events --producer-property compression.type=zstd --producer-property batch.size=262144

# Without transactions, which is MirrorMaker's faster mode, and keeps the offsets comparable.
start_node for-mirror-maker "$target_port"
sed -e "s/\${kafka}/127.0.0.1:$source_port/; s/\${kq}/127.0.0.1:$target_port/; s/\${port}/$rest_port/" \
  -e 's/example-orders/events,steady/; /exactly.once/d' "$root/examples/systems/mirror/to-kq.properties" > "$work/mm2.conf"
echo kq.producer.batch.size=262144 >> "$work/mm2.conf"
java -Xmx1g -cp "$(< "$work/jars")" org.apache.kafka.connect.mirror.MirrorMaker "$work/mm2.conf" --clusters kq > "$work/mm2.log" 2>&1 &
pids+=($!)
kill -STOP "${pids[-1]}"
measure "MirrorMaker 2" kill -CONT "${pids[-1]}"
stop_last
stop_last
on_source topics delete steady < /dev/null > /dev/null

start_node for-mirror "$target_port"
echo "bootstrap.servers=127.0.0.1:$source_port" > "$work/old.properties"
measure "kq mirror" on_target mirror create old --topic 'events|steady|wide'

on_source topics create wide --partitions 1000 > /dev/null
await on_target mirror verify old --topic wide > /dev/null
began=$(millis)
on_target mirror promote old > /dev/null
echo "Promotion of 1,002 partitions, without a fence: $(($(millis) - began)) ms"
