# shellcheck shell=bash disable=SC2034,SC2154 # variables of compare.sh, which sources this
# The --transactions mode: Kafka's Java client and Kafka Streams against both products.

run_transactions() { # run_transactions PRODUCT TOPIC PRODUCERS WARM_UP_SECONDS SECONDS: leaves the figures in $figures
  turn "$1" create "$2" 6 "${count[$1]}"
  turn "$1" transactions "${@:2}"
  figures=$told
  turn "$1" delete "$2"
}

warm_transactions() { # warm_transactions PRODUCT: many producers, so that the brokers' request paths run often enough to be compiled
  local figures
  run_transactions "$1" "warm-$((++ready))" 16 0 "$NODES_WARM_UP"
}

case_transactions() { # case_transactions PRODUCT NODES PRODUCERS
  local nodes before figures
  mapfile -t nodes < <(pids "$1")
  before=$(compiler_ticks "${nodes[@]}")
  run_transactions "$1" "transactions-$3-$round" "$3" 1 "$SECONDS_EACH"
  found "$1" "$figures"
  found "$1" "$(compiling "$before" "${nodes[@]}")"
}

run_streams() { # run_streams PRODUCT NAME: leaves the figures in $figures
  turn "$1" create "$2-in,$2-out" 6 "${count[$1]}"
  turn "$1" streams "$2" "${count[$1]}" "${STREAMS_RECORDS:-300000}"
  figures=$told
  turn "$1" delete "$2-in,$2-out,$2-counts-changelog"
}

case_streams() { # case_streams PRODUCT NODES
  local figures
  if ((round == 1)); then run_streams "$1" warm-streams; fi
  run_streams "$1" "streams-$round"
  found "$1" "$figures"
}

case_resume() { # case_resume PRODUCT NODES
  local nodes figures node
  mapfile -t nodes < <(pids "$1")
  measure "$1" create "resume-$round" 6 "$2" > /dev/null
  figures=$(measure "$1" commit-gap "resume-$round" "${nodes[@]}")
  found "$1" "$figures"
  node=${figures##*node }
  end_node "$1" "${node%.*}" KILL
  start_node "$1" "${node%.*}"
  await_cluster "$1" "$2"
}
