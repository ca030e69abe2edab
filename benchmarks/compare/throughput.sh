# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# Producing and consuming, as fast as it goes and at a steady rate.

# In pieces, each deleted before the next. A disk may take only so much in a row before it stalls for seconds, and the faster
# product would get there first: its round would measure that.
warm_writes() { # warm_writes PRODUCT RECORD_BYTES BATCHING PER_SECOND SECONDS
  local left piece nodes
  mapfile -t nodes < <(pids "$1")
  for ((left = $5; left > 0; left -= piece)); do
    piece=$((left < 10 ? left : 10))
    turn "$1" create "warm-$((++ready))" 6 "${count[$1]}"
    turn "$1" "write${keyed:+-keyed}" "warm-$ready" "$2" "$3" 1 "$4" 0 "$piece" "${nodes[@]}"
    turn "$1" delete "warm-$ready"
  done
}

read_back() { # read_back PRODUCT TOPIC[,TOPIC...] FIGURES: in the first round: what was acknowledged is there, and no more than that
  local records=${3##*records }
  if ((round == 1)) && [[ $3 ]]; then turn "$1" read "$2" "$2" "${records%.*}"; fi
}

compiler_ticks() { # compiler_ticks PID...: ID, 1 and CPU of each compiler of these JVMs; ID, 0 and CPU of each JVM
  local process
  for process; do # either may end meanwhile
    grep -hs ' CompilerThre) ' "/proc/$process"/task/*/stat || true
    cat "/proc/$process/stat" 2> /dev/null || true
  done | awk '{ id = $1; compiler = /CompilerThre/; sub(/.*\) /, ""); print id, compiler, $12 + $13 }'
}

# Whether nodes were warm. With many processors a JVM ends compilers that have nothing left to do, and those are not counted.
compiling() { # compiling TICKS_BEFORE PID...: the per cent of their CPU since then
  compiler_ticks "${@:2}" | awk 'NR == FNR { before[$1] = $3; next } { used[$2] += $3 - before[$1] }
    END { printf "compiling %.1f", 100 * used[1] / (used[0] + 1) }' <(echo "$1") -
}

case_write() { # case_write PRODUCT NODES RECORD_BYTES BATCHING [PER_SECOND]
  local topic=write$flush-$round nodes before
  # Once, as it is the same process. Beside three busy nodes its compilers take twice as long: else a third of its CPU is theirs.
  if ((round == 1)) && [[ ! $flush ]]; then warm_writes "$1" "$3" "$4" "${5:-0}" $((WARM_UP * ($2 > 1 ? 2 : 1))); fi
  mapfile -t nodes < <(pids "$1")
  turn "$1" create "$topic" 6 "$2" ${flush:+"flush=$flush"}
  full_memory
  before=$(compiler_ticks "${nodes[@]}")
  turn "$1" "write${keyed:+-keyed}" "$topic" "$3" "$4" 1 "${5:-0}" 2 "$SECONDS_EACH" "${nodes[@]}"
  found "$1" "$told"
  found "$1" "$(compiling "$before" "${nodes[@]}")"
  read_back "$1" "$topic" "$told"
  turn "$1" delete "$topic"
}

case_fresh() { # case_fresh PRODUCT NODES RECORD_BYTES BATCHING: in the first half minute after a start, as after each upgrade
  local nodes figures
  start_cluster "$1" "$2"
  mapfile -t nodes < <(pids "$1")
  measure "$1" create fresh 6 "$2" > /dev/null
  full_memory
  figures=$(measure "$1" write fresh "$3" "$4" 1 0 10 "$SECONDS_EACH" "${nodes[@]}") || true # `found` tells of it
  found "$1" "$figures"
  read_back "$1" fresh "$figures"
  end_cluster "$1"
}

case_paced() { case_write "$1" "$2" 1024 "${3:-default}" 10000; } # case_paced PRODUCT NODES [BATCHING]

case_keyed() { keyed=1 case_write "$@"; } # case_keyed PRODUCT NODES RECORD_BYTES BATCHING

case_many() { # case_many PRODUCT NODES REPLICAS TOPICS PARTITIONS PRODUCERS PER_SECOND [BATCHING]: so many partitions in each topic
  local names nodes before figures
  names=$(seq -s , -f "many-$round-%g" "$4")
  mapfile -t nodes < <(pids "$1")
  turn "$1" create "$names" "$5" "$3"
  full_memory
  before=$(compiler_ticks "${nodes[@]}")
  turn "$1" write "$names" 1024 "${8:-default}" "$6" "$7" "$WARM_UP" "$SECONDS_EACH" "${nodes[@]}"
  figures=$told
  found "$1" "$figures"
  found "$1" "$(compiling "$before" "${nodes[@]}")"
  read_back "$1" "$names" "$figures"
  turn "$1" delete "$names"
}

# Large batches did not warm this. Both get the same time; where kq is measured with fsync too, half of its time is for that,
# which is other code.
warm_latency() { # warm_latency PRODUCT NODES TOPIC
  local setting=''
  if [[ $synced && $1 == kq ]]; then setting=flush=fsync; fi
  turn "$1" create warm-latency 1 "$2" ${setting:+"$setting"}
  turn "$1" end-to-end warm-latency 1024 2000 0 "$WARM_UP"
  turn "$1" delete warm-latency
  turn "$1" end-to-end "$3" 1024 2000 0 "$WARM_UP"
}

case_latency() { # case_latency PRODUCT NODES
  local topic=latency$flush-$round
  turn "$1" create "$topic" 1 "$2" ${flush:+"flush=$flush"}
  if ((round == 1)) && [[ ! $flush ]]; then warm_latency "$1" "$2" "$topic"; fi
  full_memory
  turn "$1" end-to-end "$topic" 1024 500 2 "$SECONDS_EACH"
  found "$1" "$told"
  turn "$1" delete "$topic"
}

case_read() { # case_read PRODUCT NODES RECORD_BYTES cache|disk
  local nodes topic=read warm
  if [[ $4 == disk ]]; then topic=unread-$round; fi
  filled "$1" first 6 1024 $((READ_RECORDS / 4))
  filled "$1" "$topic" 6 "$3" "$READ_RECORDS"
  if ((round == 1)); then # as a writer: else a third of both processors is its compilers'
    warm=$((SECONDS + WARM_UP))
    while ((SECONDS < warm)); do turn "$1" read first first $((READ_RECORDS / 4)); done
  fi
  if [[ $4 == disk ]]; then
    sync
    find "$work/$1"-*/data -name '*.log' -exec dd if={} iflag=nocache count=0 status=none \;
    full_memory
  else # A kernel may drop pages that have been idle for a minute.
    full_memory
    find "$work/$1"-*/data -name '*.log' -exec cat {} + > /dev/null
  fi
  mapfile -t nodes < <(pids "$1")
  turn "$1" read first "$topic" "$READ_RECORDS" "${nodes[@]}"
  found "$1" "$told"
}

case_fanout() { # case_fanout PRODUCT NODES GROUPS: each group reads the whole topic, from the page cache
  local nodes records=$((SECONDS_EACH * 75000))
  filled "$1" fanout 6 1024 "$records"
  if ((round == 1)); then turn "$1" read-groups fanout "$records" fanout-warm-up- "$3"; fi
  full_memory
  find "$work/$1"-*/data -name '*.log' -exec cat {} + > /dev/null
  mapfile -t nodes < <(pids "$1")
  turn "$1" read-groups fanout "$records" "fanout-$round-" "$3" "${nodes[@]}"
  found "$1" "$told"
}
