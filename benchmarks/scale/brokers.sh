#!/usr/bin/env bash
# Grows one cluster of real processes from 3 to 10 to 30 brokers and measures them idle. Then kills three in turn under a
# workload of each protocol, and checks both histories. See docs/measurements/scale.md.
#
#   benchmarks/scale/brokers.sh [--quick]      after a build by benchmarks/scale.sh
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
part=brokers
# shellcheck source=nodes.bash
. "$root/benchmarks/scale/nodes.bash"
# shellcheck source=workloads.bash
. "$root/benchmarks/scale/workloads.bash"

sizes=(3 10 30) settle_seconds=8 idle_seconds=10 load_seconds=3
if [[ $quick ]]; then sizes=(3 6) settle_seconds=1 idle_seconds=2 load_seconds=1 acked_min=100; fi
readonly PARTITIONS_PER_BROKER=30 STARTS_AT_ONCE=3
export KQ_HEAP_OPTS='-Xms64m -Xmx256m'
# Thirty cold JVMs on two CPUs stall each other for seconds. A killed broker is still fenced at once, by its closed port.
node_settings=(broker.session.timeout=15s replica.lag.time.max=30s)

# A new topic for each size keeps the replicas per broker constant, and leaves the balancer nothing to move.
grow_to() { # grow_to SIZE
  local ids partitions=$(($1 * PARTITIONS_PER_BROKER))
  say "growing to $1 brokers"
  if ((${#pids[@]} > 0)); then "$kq" topics --delete --topic "idle-${#pids[@]}" > /dev/null; fi
  while ((${#pids[@]} < $1)); do
    mapfile -t ids < <(seq "${#pids[@]}" $(($1 - 1)) | head -n "$STARTS_AT_ONCE")
    start_nodes "${ids[@]}"
  done
  "$kq" topics --create --topic "idle-$1" --partitions "$partitions" --replication-factor 3 > /dev/null
  await_healthy
}

footprints() { # of each node, one a line: threads, resident KiB, established TCP connections
  local pid
  cat /proc/net/tcp* | awk '$4 == "01" { print "socket:[" $10 "]" }' > "$work/established"
  for pid in "${pids[@]}"; do
    awk '/^Threads/ { threads = $2 } /^VmRSS/ { rss = $2 } END { printf "%d %d ", threads, rss }' "/proc/$pid/status"
    # A file may be closed while it is listed, and grep fails if it counts none.
    find "/proc/$pid/fd" -printf '%l\n' 2> /dev/null | grep -cxFf "$work/established" || true
  done
}

measure_idle() {
  sleep "$settle_seconds"
  cpu_ticks > "$work/before"
  sleep "$idle_seconds"
  cpu_ticks > "$work/after"
  footprints | paste "$work/before" "$work/after" - |
    awk -v size="${#pids[@]}" -v voters="$voters" -v ticks=$((idle_seconds * $(getconf CLK_TCK))) '
      function mean(role, name, sum, unit) { printf "%s_%s\t%d\t%.2f\t%s\n", role, name, size, sum / count[role], unit }
      function report(role) {
        if (!count[role]) return
        mean(role, "threads", threads[role], "count")
        mean(role, "connections", connections[role], "count")
        mean(role, "idle_cpu", 100 * cpu[role] / ticks, "% of a core")
        mean(role, "rss", rss[role] / 1024, "MiB")
      }
      {
        role = NR <= voters ? "voter" : "broker"
        count[role]++; cpu[role] += $2 - $1; threads[role] += $3; rss[role] += $4; connections[role] += $5
      }
      END { report("voter"); report("broker") }' | record
}

kill_and_restart() { # kill_and_restart ID
  say "killing broker $1"
  ask fault "$1" "kill -9 of broker $1"
  kill_node "$1"
  ask isr "$1" 2 60
  ask bit "partition $1 has two in-sync replicas"
  ask writes 60
  start_nodes "$1"
  ask healed "broker $1 has restarted"
  ask in-sync 3 60
  ask writes 60
  ask offsets 60
  ask change 60
  sleep "$load_seconds"
}

for size in "${sizes[@]}"; do
  grow_to "$size"
  measure_idle
done

say "starting the workloads"
start_workloads "$size"
ask commits 60
kill_and_restart $((size - 1))
kill_and_restart $((size / 2))
for _ in {1..10}; do # a busy node may not respond in time
  ask metadata-leader
  ((answer < 0)) || break
done
((answer >= 0)) || fail "no node names an active controller" "see the logs in $logs"
kill_and_restart "$answer"
ask commits 60
say "reading everything back"
ask final
for protocol in "${protocols[@]}"; do check_history "$protocol"; done
store_results "heap 256 MiB, ${node_settings[*]}"
