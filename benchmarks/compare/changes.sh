# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# Nodes and members that go and come.

case_gap() { # case_gap PRODUCT NODES SIGNAL other|metadata
  local nodes line node
  mapfile -t nodes < <(pids "$1")
  line=$(measure "$1" gap "gap-$3-$4-$round" "$3" "$4" "${nodes[@]}")
  found "$1" "$line"
  node=${line##*node }
  end_node "$1" "${node%.*}" KILL # it may be frozen
  start_node "$1" "${node%.*}"
  await_cluster "$1" "$2"
}

case_members() { # case_members PRODUCT NODES PROTOCOL: of Kafka's groups, classic or consumer
  local -x KAFKA_GROUP_PROTOCOL=$3
  measure "$1" create "members-$round" 6 "$2" > /dev/null
  found "$1" "$(measure "$1" take-over "members-$round")"
  measure "$1" delete "members-$round" > /dev/null
}

case_crowd() { # case_crowd PRODUCT NODES MEMBERS PARTITIONS PROTOCOL: of Kafka's groups, classic or consumer
  local -x KAFKA_GROUP_PROTOCOL=$5
  settle
  measure "$1" create "crowd-$round" "$4" "$2" > /dev/null
  found "$1" "$(measure "$1" crowd "crowd-$round" "crowd-$round-$5" "$3" | tail -n 1)" # a JVM may warn before it
  measure "$1" delete "crowd-$round" > /dev/null
}

case_start() { # case_start PRODUCT 1 PARTITIONS SIGNAL: how it is stopped before
  local began answer line
  alone "$1" "$3"
  if [[ $4 == KILL ]]; then measure "$1" fill all 100 $(($3 * 100)) "$3" > /dev/null; fi
  : > "$work/answer" # else the other product's is read
  measure "$1" answer all "$3" "$(pids "$1")" > "$work/answer" &
  answer=$!
  until grep -q warm "$work/answer"; do
    kill -0 "$answer" 2> /dev/null || refuse "$1 does not respond" "see above"
    sleep 0.1
  done
  end_node "$1" 0 "$4"
  began=$(date +%s%3N)
  start_node "$1" 0
  wait "$answer"
  line=$(tail -n 1 "$work/answer")
  found "$1" "seconds $(awk -v at="${line#at }" -v began="$began" 'BEGIN { printf "%.3f", (at - began) / 1000 }')"
}
