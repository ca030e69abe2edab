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

sizes=(3 10 30) settle_seconds=8 idle_seconds=10 load_seconds=3 acked_min=1000
if [[ $quick ]]; then sizes=(3 6) settle_seconds=1 idle_seconds=2 load_seconds=1 acked_min=100; fi
readonly PARTITIONS_PER_BROKER=30 STARTS_AT_ONCE=3 PROTOCOLS=(kafka grpc)
export KQ_HEAP_OPTS='-Xms64m -Xmx256m'
# Thirty cold JVMs on two CPUs stall each other for seconds. A killed broker is still fenced at once, by its closed port.
node_settings=(broker.session.timeout=15s replica.lag.time.max=30s)

tests=$root/system-tests/target
kafka_jar=$tests/kafka/kafka-clients-$(sed -n 's|.*<kafka.version>\(.*\)</kafka.version>.*|\1|p' "$root/pom.xml").jar
[[ -f $kafka_jar && -d $tests/test-classes ]] || fail "the workloads are not built" "benchmarks/scale.sh --parts brokers"
checker=("${java[@]}" -Xmx512m -XX:+UseSerialGC -cp
  "$tests/classes:$(sed "s|@lib@|$home/lib|g" "$home/lib/cli.classpath"):$tests/test-classes:$kafka_jar")

figure() { printf '%s\t%s\t%s\t%s\n' "$1" "${#pids[@]}" "$2" "$3" | record; } # figure NAME VALUE UNIT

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

cpu_ticks() { # of each node, one a line
  local pid
  for pid in "${pids[@]}"; do cat "/proc/$pid/stat"; done | awk '{ print $14 + $15 }'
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

declare -A commands answers # file descriptors of the workloads, by protocol
answer=''

start_workloads() { # broker N is the preferred leader of partition N of both topics
  local protocol main fd id size=${#pids[@]} assignment=''
  for ((id = 0; id < size; id++)); do assignment+="${assignment:+:}$id,$(((id + 1) % size)),$(((id + 2) % size))"; done
  for protocol in "${PROTOCOLS[@]}"; do
    main=(io.kq.system.driver.DriverMain)
    if [[ $protocol == kafka ]]; then main=(io.kq.system.faults.KafkaDriverMain cooperative); fi
    mkfifo "$work/$protocol.commands" "$work/$protocol.answers"
    "${checker[@]}" "${main[@]}" "$logs/$protocol-history.jsonl" "$(address 0),$(address 1)" \
      --topic "$protocol" --assign "$assignment" --acks all,all --pause 1000 \
      < "$work/$protocol.commands" > "$work/$protocol.answers" 2> "$logs/$protocol-workload.log" &
    exec {fd}> "$work/$protocol.commands"
    commands[$protocol]=$fd
    exec {fd}< "$work/$protocol.answers"
    answers[$protocol]=$fd
    await_answer "$protocol" start
    # Every broker loads Kafka's classes for its first Kafka client, which needs the CPUs more than the other workload does.
    echo 'writes 100' >&"${commands[$protocol]}"
    await_answer "$protocol" 'writes 100'
  done
}

await_answer() { # await_answer PROTOCOL COMMAND: leaves it in $answer
  read -r -t 120 answer <&"${answers[$1]}" || answer='no answer'
  [[ $answer != no* && $answer != error* ]] || fail "the $1 workload failed at '$2': $answer" "see the logs in $logs"
}

ask() { # ask WORD...: both workloads; see io.kq.system.driver.Commands
  local protocol
  for protocol in "${PROTOCOLS[@]}"; do echo "$*" >&"${commands[$protocol]}"; done
  for protocol in "${PROTOCOLS[@]}"; do await_answer "$protocol" "$*"; done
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

check_history() { # check_history PROTOCOL
  local verdict=$logs/$1-verdict.txt
  "${checker[@]}" io.kq.system.check.CheckMain "$logs/$1-history.jsonl" --acked-min "$acked_min" > "$verdict" ||
    fail "the $1 history fails the check: $(cat "$verdict")" "see the history and the logs in $logs"
  figure "$1_acknowledged" "$(sed -n 's/.*acknowledged writes: \([0-9]*\) acks=all.*/\1/p' "$verdict")" count
  figure "$1_failed" "$(($(sed -n 's/.*; \([0-9]*\) failed, \([0-9]*\) unknown.*/\1 + \2/p' "$verdict")))" count
  figure "$1_violations" "$(grep -c '^broken' "$verdict" || true)" count
  figure "$1_write_gap" "$(sed -n 's/^gap .* affected=\([0-9.]*\) others=\([0-9.]*\).*/\1\n\2/p' "$verdict" | sort -n | tail -n 1)" s
}

for size in "${sizes[@]}"; do
  grow_to "$size"
  measure_idle
done

say "starting the workloads"
start_workloads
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
for protocol in "${PROTOCOLS[@]}"; do check_history "$protocol"; done
store_results "heap 256 MiB, ${node_settings[*]}"
