# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# What is paid without any load: memory and CPU of an idle node, topics, commands.

case_idle() { # case_idle PRODUCT 1 PARTITIONS
  local before ticks seconds=$((SECONDS_EACH * 2)) node
  alone "$1" "$3"
  node=$(pids "$1")
  if ((round == 1)) && [[ ! $quick ]]; then sleep $((seconds * 4)); fi # what filling it left to do is no idling: writes go to the disk, compilers go on
  before=$(ticks_of "$node")
  sleep "$seconds"
  ticks=$(($(ticks_of "$node") - before))
  found "$1" "cpu $(awk -v t="$ticks" -v s="$seconds" 'BEGIN { printf "%.2f", t / s }') rss $(awk '/^VmRSS/ { print $2 / 1024 }' "/proc/$node/status")"
}
ticks_of() { sed 's/.*) //' "/proc/$1/stat" | awk '{ print $12 + $13 }'; } # user and system, hundredths of a second

settle() { # until no node has work left from what was measured before it: at most half a minute
  local i node before after=0
  for ((i = 0; i < 30; i++)); do
    before=$after after=0
    for node in $(pids "$other") $(pids "$own"); do after=$((after + $(ticks_of "$node"))); done
    ((i == 0 || after - before > 15)) || return 0
    sleep 1
  done
}

case_topics() { # case_topics PRODUCT NODES ONE_BY_ONE AT_ONCE
  if ((round == 1)) && [[ ! $quick ]]; then turn "$1" topics warm-up- "$3" "$4"; fi # writes alone did not warm this
  settle
  turn "$1" topics "$round-" "$3" "$4"
  found "$1" "$told"
}

case_command() { # case_command PRODUCT NODES: while there are few topics to list
  local call TIMEFORMAT='%U %S %R'
  settle
  for ((call = 0; call < 5; call++)); do { time "$1_topics" > /dev/null 2>&1; } 2>&1; done > "$work/times"
  found "$1" "$(awk '{ cpu += $1 + $2; wall += $3 } END { printf "cpu %.3f wall %.3f", cpu / NR, wall / NR }' "$work/times")"
}
