# shellcheck shell=bash
# Sourced after nodes.bash by the parts that kill brokers: a checked workload for each protocol, with a partition led by each broker.
: "${root:?}" "${part:?}" "${home:?}" "${work:?}" "${logs:?}" "${java:?}" "${timeout_seconds:?}"

protocols=(kafka grpc)
producer_acks=all,all # one for each producer of a workload
acked_min=1000

tests=$root/system-tests/target
kafka_jar=$tests/kafka/kafka-clients-$(sed -n 's|.*<kafka.version>\(.*\)</kafka.version>.*|\1|p' "$root/pom.xml").jar
[[ -f $kafka_jar && -d $tests/test-classes ]] || fail "the workloads are not built" "benchmarks/scale.sh --parts $part"
checker=("${java[@]}" -Xmx512m -XX:+UseSerialGC -cp
  "$tests/classes:$(sed "s|@lib@|$home/lib|g" "$home/lib/cli.classpath"):$tests/test-classes:$kafka_jar")

declare -A commands answers # file descriptors of the workloads, by protocol
answer=''

start_workloads() { # start_workloads BROKERS: broker N is the preferred leader of partition N of each topic
  local protocol main fd id size=$1 assignment=''
  for ((id = 0; id < size; id++)); do assignment+="${assignment:+:}$id,$(((id + 1) % size)),$(((id + 2) % size))"; done
  for protocol in "${protocols[@]}"; do
    main=(io.kq.system.driver.DriverMain)
    if [[ $protocol == kafka ]]; then main=(io.kq.system.faults.KafkaDriverMain cooperative); fi
    mkfifo "$work/$protocol.commands" "$work/$protocol.answers"
    "${checker[@]}" "${main[@]}" "$logs/$protocol-history.jsonl" "$(address 0),$(address 1)" \
      --topic "$protocol" --assign "$assignment" --acks "$producer_acks" --pause 1000 \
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
  read -r -t $((2 * timeout_seconds)) answer <&"${answers[$1]}" || answer='no answer'
  [[ $answer != no* && $answer != error* ]] || fail "the $1 workload failed at '$2': $answer" "see the logs in $logs"
}

ask() { # ask WORD...: all workloads; see io.kq.system.driver.Commands
  local protocol
  for protocol in "${protocols[@]}"; do echo "$*" >&"${commands[$protocol]}"; done
  for protocol in "${protocols[@]}"; do await_answer "$protocol" "$*"; done
}

stop_workloads() {
  local fd
  for fd in "${commands[@]}" "${answers[@]}"; do exec {fd}>&-; done
  commands=() answers=()
  rm "$work"/*.commands "$work"/*.answers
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
