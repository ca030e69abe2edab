# shellcheck shell=bash disable=SC2154 # run.sh and lib/phases.sh set the variables
# Waits, ports and background processes.

# Under emulation, the JVM's compilers and its verifier take half of a node's start.
quick_jvm='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UseTransparentHugePages'
quick_jvm+=' -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'
quick_jvm+=' -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=10000'

# refuse PROBLEM NEXT_STEP
refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

fail() {
  echo "error: $*" >&2
  return 1
}

quietly() { "$@" >/dev/null 2>&1; }

# step TEXT: says what the following commands do. The result table names the last step of a failed phase.
step() {
  printf '%(%T)T %s\n' -1 "$*"
  echo "$*" >"$state/step"
}

# within SECONDS COMMAND...: repeats the command until it succeeds. As in any condition, `set -e` is off inside it.
within() {
  local end=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < end)) || fail "no success within $1 s: ${*:2}" || return
    sleep 3
  done
}

# port NAME: prints the loopback port of that name, which stays the same until the group stops. Ports below the
# ephemeral range cannot be taken by an outgoing connection before their server starts.
port() {
  local file=$state/ports/$1 candidate
  mkdir -p "$state/ports"
  until [[ -s $file ]]; do
    candidate=$((10000 + RANDOM % 10000))
    if [[ -z $(ss -Htan "sport = :$candidate") ]] && ! grep -qsx "$candidate" "$home"/runs/*/ports/*; then
      echo "$candidate" >"$file"
    fi
  done
  cat "$file"
}

# A start time tells a process from a later one with the same id. A zombie has none.
start_time() { sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | awk '$1 != "Z" { print $20 }'; }

# process_start NAME COMMAND...: runs it in the background until the group stops, with its output in logs/NAME.log.
process_start() {
  if process_runs "$1"; then return; fi
  mkdir -p "$state/processes"
  setsid "${@:2}" >>"$state/logs/$1.log" 2>&1 </dev/null 9>&- &
  echo "$! $(start_time $!)" >"$state/processes/$1"
  disown
}

process_runs() {
  local pid started
  [[ -f $state/processes/$1 ]] && read -r pid started <"$state/processes/$1" &&
    [[ -n $started && $(start_time "$pid") == "$started" ]]
}

# process_stop NAME [SIGNAL]: sends the signal, and KILL after 20 s. Returns when the process has ended.
process_stop() {
  local pid end=$((SECONDS + 20))
  if process_runs "$1"; then
    read -r pid _ <"$state/processes/$1"
    kill "-${2:-TERM}" "$pid"
    while process_runs "$1"; do
      if ((SECONDS > end)); then kill -KILL "$pid"; fi
      sleep 0.2
    done
  fi
  rm -f "$state/processes/$1"
}

# Newest first, so that each process ends before those that it needs.
process_stop_all() {
  local name
  for name in $(find "$state/processes" -type f -printf '%T@ %f\n' 2>/dev/null | sort -rn | cut -d ' ' -f 2); do
    process_stop "$name"
  done
  rm -rf "$state/ports"
}
