#!/usr/bin/env bash
# Starts clusters of 50, 100 and 200 brokers with real logs, under a light replicated load. Kills a tenth of the brokers in
# turn, and reads everything back. See docs/measurements/scale.md.
#
#   benchmarks/scale/recovery.sh [--quick]      after a build by benchmarks/scale.sh
#
# KQ_SCALE_SIZES replaces the sizes, for a machine that cannot run 200 brokers: KQ_SCALE_SIZES='50 100'. Each is 10 to 400.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
part=recovery nodes_max=400
# shellcheck source=nodes.bash
. "$root/benchmarks/scale/nodes.bash"
# shellcheck source=workloads.bash
. "$root/benchmarks/scale/workloads.bash"

default_sizes='50 100 200' load_seconds=30
if [[ $quick ]]; then default_sizes=10 load_seconds=2 acked_min=50; fi
read -r -a sizes <<< "${KQ_SCALE_SIZES:-$default_sizes}"
for size in "${sizes[@]}"; do
  if [[ ! $size =~ ^[1-9][0-9]{1,2}$ ]] || ((size > nodes_max)); then
    fail "'$size' is not a size" "set KQ_SCALE_SIZES to numbers from 10 to $nodes_max"
  fi
done
readonly BROKERS_PER_JVM=20 STARTS_AT_ONCE=3
export KQ_HEAP_OPTS='-Xms64m -Xmx256m'
protocols=(kafka) producer_acks=all timeout_seconds=180
# As in brokers.sh. A killed broker is still fenced at once, by its closed port.
node_settings=(broker.session.timeout=15s replica.lag.time.max=30s)
all_logs=$logs

start_shared_jvm() { # start_shared_jvm ID...: one process for all these brokers; returns when they are ready
  local id files=()
  for id in "$@"; do
    configure_node "$id"
    files+=("$work/$id.properties")
  done
  : > "$work/$1.out"
  "${java[@]}" "@$home/lib/jvm/server" -Xms128m -Xmx1g \
    -cp "$(sed "s|@lib@|$home/lib|g" "$home/lib/server.classpath"):$root/benchmarks/jmh/target/classes" \
    io.kq.benchmark.scale.brokers.SharedJvm "${files[@]}" >> "$work/$1.out" 2>> "$logs/node-$1.log" < /dev/null &
  for id in "$@"; do pids[id]=$!; done
  await_ready "$1"
}

# The voters have their own processes so that their CPU time can be measured, and the victims so that they can be killed.
start_cluster() { # start_cluster SIZE: sets `victims`
  local id first shared=()
  victims=()
  for ((id = voters; id < $1; id++)); do
    if ((id % 10 == 9)); then victims+=("$id"); else shared+=("$id"); fi
  done
  start_nodes 0 1 2
  for ((first = 0; first < ${#shared[@]}; first += BROKERS_PER_JVM)); do start_shared_jvm "${shared[@]:first:BROKERS_PER_JVM}"; done
  for ((first = 0; first < ${#victims[@]}; first += STARTS_AT_ONCE)); do start_nodes "${victims[@]:first:STARTS_AT_ONCE}"; done
}

now() { cut -d ' ' -f 1 /proc/uptime; }

cpu_sample() { # one line: the time; each voter's CPU ticks; the machine's busy, stolen and total ticks
  {
    now
    cpu_ticks | sed -n "1,${voters}p"
    awk '$1 == "cpu" { busy = $2 + $3 + $4 + $7 + $8; print busy, $9, busy + $5 + $6 + $9 }' /proc/stat
  } | paste -s -d ' '
}

# The active controller can change, so its figure is that of the busiest voter.
record_cpu() { # record_cpu PHASE EARLIER_SAMPLE
  printf '%s\n%s\n' "$2" "$(cpu_sample)" | awk -v phase="$1" -v size="${#pids[@]}" -v voters="$voters" -v hz="$(getconf CLK_TCK)" '
    function report(name, value, unit) { printf "%s_%s\t%d\t%.2f\t%s\n", name, phase, size, value, unit }
    { for (i = 1; i <= NF; i++) change[i] = $i - change[i] }
    END {
      for (i = 2; i <= voters + 1; i++) if (change[i] > busiest) busiest = change[i]
      report("controller_cpu", 100 * busiest / hz / change[1], "% of a core")
      report("machine_cpu", 100 * change[voters + 2] / change[voters + 4], "%")
      report("steal", 100 * change[voters + 3] / change[voters + 4], "%")
    }' | record
}

record_times() { # record_times NAME: the median and the maximum of the seconds on the standard input
  sort -n | awk -v name="$1" -v size="${#pids[@]}" '
    { seconds[NR] = $1 }
    END {
      if (!NR) exit 1
      median = (seconds[int((NR + 1) / 2)] + seconds[int(NR / 2) + 1]) / 2
      printf "%s_median\t%d\t%.2f\ts\n%s_max\t%d\t%.2f\ts\n", name, size, median, name, size, seconds[NR]
    }' | record
}

kill_and_restart() { # kill_and_restart ID
  local restarted
  say "killing broker $1"
  ask fault "$1" "kill -9 of broker $1"
  kill_node "$1"
  ask isr "$1" 2 "$timeout_seconds"
  ask bit "partition $1 has two in-sync replicas"
  ask writes "$timeout_seconds"
  restarted=$(now)
  start_nodes "$1"
  ask healed "broker $1 has restarted"
  ask in-sync 3 "$timeout_seconds"
  echo "$restarted $(now)" >> "$logs/restarts.txt"
  ask writes "$timeout_seconds"
}

measure() { # measure SIZE
  local id sample
  logs=$all_logs/$1
  mkdir -p "$logs"
  say "starting $1 brokers"
  start_cluster "$1"
  start_workloads "$1"
  ask commits "$timeout_seconds"
  sleep $((load_seconds / 2))
  sample=$(cpu_sample)
  sleep "$load_seconds"
  record_cpu steady "$sample"

  sample=$(cpu_sample)
  for id in "${victims[@]}"; do kill_and_restart "$id"; done
  record_cpu kills "$sample"
  ask commits "$timeout_seconds"
  say "reading everything back"
  ask final
  check_history kafka
  figure kills "${#victims[@]}" count
  sed -n 's/^gap .* affected=\([0-9.]*\) .*/\1/p' "$logs/kafka-verdict.txt" | record_times failover
  awk '{ print $2 - $1 }' "$logs/restarts.txt" | record_times restart
  stop_workloads
  stop_processes
  rm -rf "$work/data"
}

# Stored after each size, so that one that is too large for the machine does not lose the others.
for size in "${sizes[@]}"; do
  measure "$size"
  store_results "up to $BROKERS_PER_JVM brokers per JVM, ${node_settings[*]}"
done
