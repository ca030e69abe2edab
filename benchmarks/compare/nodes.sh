# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# Nodes of both products on loopback. Each product has functions of its own, PRODUCT_configure ID COUNT and PRODUCT_node ID (which
# becomes the node), and an address in boot[PRODUCT].
ready=0
FIGURES='^([[:alnum:]_-]+ (-?[0-9.]+|NaN|Infinity) ?)*$' # a measurement's answer
port() { echo $((PORT_BASE + ($1 + 0) * 10 + ${2:-0})); }

start_node() { # start_node PRODUCT ID
  "$1_node" "$2" >> "$work/$1-$2/out" 2>&1 < /dev/null &
  pid[$1-$2]=$!
  disown # its end is no news
}

end_node() { # end_node PRODUCT ID SIGNAL
  local process=${pid[$1-$2]:-}
  [[ -n $process ]] || return 0
  kill "-$3" "$process" 2> /dev/null || true
  while kill -0 "$process" 2> /dev/null; do sleep 0.02; done
  unset "pid[$1-$2]"
}

pids() { # pids PRODUCT
  local id
  for ((id = 0; id < count[$1]; id++)); do echo "${pid[$1-$id]}"; done
}

end_cluster() { # end_cluster PRODUCT: and its data
  local id
  end_client "$1"
  for ((id = 0; id < ${count[$1]:-0}; id++)); do end_node "$1" "$id" KILL; done
  for ((id = 0; id < ${count[$1]:-0}; id++)); do # to explain a strange figure afterwards
    cat "$work/$1-$id"/{out,logs/kq.log,server.log} >> "$logs/$1-$id.log" 2> /dev/null || true
  done
  rm -rf "$work/$1"-*
  count[$1]=0
}

start_cluster() { # start_cluster PRODUCT COUNT: a new one, warm
  local id
  end_cluster "$1"
  count[$1]=$2 topics[$1]='' ca[$1]=${COMPARE_TLS_CA:-}
  for ((id = 0; id < $2; id++)); do
    mkdir -p "$work/$1-$id"
    "$1_configure" "$id" "$2"
  done
  for ((id = 0; id < $2; id++)); do start_node "$1" "$id"; done
  await_cluster "$1" "$2"
}

await_cluster() { # await_cluster PRODUCT COUNT: until a new topic is in sync on all nodes
  local i
  for ((i = 0; i < 60; i++)); do
    measure "$1" create "ready-$((++ready))" 6 "$2" 2> /dev/null > /dev/null && return
    sleep 1
  done
  refuse "$1 is not ready: $(tail -n 3 "$work/$1-0/out")" "check its output, and that the ports from $PORT_BASE up are free"
}

filled() { # filled PRODUCT TOPIC PARTITIONS RECORD_BYTES READ_RECORDS: creates it, unless the cluster has it
  [[ " ${topics[$1]} " != *" $2 "* ]] || return 0
  topics[$1]+=" $2"
  measure "$1" create "$2" "$3" "${count[$1]}" > /dev/null
  measure "$1" fill "$2" "$4" "$5" "$3" > /dev/null
}

clusters() { # clusters COUNT: of both products, warm
  local product
  for product in "$other" "$own"; do
    [[ ${count[$product]:-0} != "$1" || ${ca[$product]:-} != "${COMPARE_TLS_CA:-}" ]] || continue
    say "starting $product with $1 node(s)"
    start_cluster "$product" "$1"
    warm "$product"
  done
}

warm() { # warm PRODUCT: writes until the optimizing compilers of its nodes and its client have come to rest, about
  local round=1
  if [[ $kind == nats ]]; then # only latency is measured
    turn "$1" create warm 1 "${count[$1]}"
    turn "$1" end-to-end warm 1024 2000 0 "$NODES_WARM_UP"
    turn "$1" delete warm
  elif [[ $kind == kafka-client ]]; then # small batches: the code that runs once per request is the last to be compiled
    warm_writes "$1" 1024 default 0 "$NODES_WARM_UP"
  elif [[ $kind == transactions ]]; then
    warm_transactions "$1"
  elif [[ $kind == growth ]]; then # small batches too, at a rate that leaves the compilers a CPU
    warm_writes "$1" 1024 matched 40000 "$NODES_WARM_UP"
  else
    filled "$1" first 6 1024 $((READ_RECORDS / 4))
    filled "$1" second 6 100 "$READ_RECORDS"
    warm_writes "$1" 1024 tuned 100000 "$NODES_WARM_UP"
  fi
}

alone() { # alone PRODUCT PARTITIONS: one node with one topic of so many, and a little in each of them
  [[ ${topics[$1]:-} != " all" || ${partitions[$1]:-} != "$2" ]] || return 0
  start_cluster "$1" 1
  filled "$1" all "$2" 100 $(($2 * 100))
  partitions[$1]=$2
}

measure() { # measure PRODUCT NAME ARGUMENT...: see io.kq.benchmark.compare.Measurement
  local product=$1
  shift
  "$JAVA" -Xms512m -Xmx512m -cp "${class_path[$product]}" "${program[$product]}" "${boot[$product]}" "$@" 2> "$work/error" || {
    cat "$work/error" >&2
    return 1
  }
}

turn() { # turn PRODUCT NAME ARGUMENT...: as measure, by one process for all of them, which is warm after the first. `told` is what it found
  local product=$1 pipe=$work/$1-client
  shift
  if [[ ! ${client[$product]:-} ]]; then
    mkfifo "$pipe.asked" "$pipe.told"
    "$JAVA" -Xms512m -Xmx512m -cp "${class_path[$product]}" "${program[$product]}" "${boot[$product]}" turns \
      < "$pipe.asked" > "$pipe.told" 2> "$pipe.error" &
    client[$product]=$!
    disown
    exec {ask[$product]}> "$pipe.asked" {hear[$product]}< "$pipe.told"
  fi
  echo "$*" >&"${ask[$product]}"
  if read -r told <&"${hear[$product]}"; then
    [[ ! $told =~ $FIGURES ]] || return 0
    told="$* of $product returned no figures: $told" # To go on would take each later answer for that to the next question.
  else
    told="$* of $product: $(grep -m 1 -E '^Exception|^Caused by|rror' "$pipe.error" || tail -n 1 "$pipe.error")"
  fi
  if [[ $product != "$other" ]] || ((round == 1)); then refuse "$told" "check the node logs and the free disk space"; fi
  say "$told; keeping the earlier rounds" # A run of an hour is not lost with one of the other product's clients.
  told=''
  failed+=("$case of $product")
  rounds=$round
  end_client "$product"
}

end_client() { # end_client PRODUCT
  [[ ${client[$1]:-} ]] || return 0
  kill -9 "${client[$1]}" 2> /dev/null || true
  exec {ask[$1]}>&- {hear[$1]}<&-
  unset "client[$1]"
  rm -f "$work/$1-client".*
}
