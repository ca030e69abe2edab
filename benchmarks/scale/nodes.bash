# shellcheck shell=bash
# Sourced by the parts that run real nodes: options, a cluster on loopback, and the result file. Needs `root` and `part`,
# and `nodes_max` for more than 30 nodes.
: "${root:?}" "${part:?}"

say() { printf '%s %s\n' "$(date +%T)" "$*" >&2; }
fail() { # fail CAUSE NEXT_STEP
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

quick=''
case "$*" in
  '') ;;
  --quick) quick=1 ;;
  *) fail "unknown option $*" "benchmarks/scale/$part.sh [--quick]" ;;
esac

home=$(printf '%s\n' "$root"/deploy/target/kq-*/ | tail -n 1)
home=${home%/}
[[ -x $home/bin/kq && -d $root/benchmarks/jmh/target/lib ]] ||
  fail "the benchmarks are not built" "benchmarks/scale.sh --parts $part"
# shellcheck source=../../deploy/src/main/dist/lib/find-java.sh
. "$home/lib/find-java.sh"
kq_find_java jcmd || fail "no JDK found" "install one or set KQ_JAVA_HOME"
export KQ_JAVA_HOME=$kq_java_home
kq=$home/bin/kq
# C2 would compete with the nodes for minutes, and make later sizes look cheaper than earlier ones.
# Bytecode verification only slows class loading, which dominates when thirty nodes start on a small machine.
jvm_options=(-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote)
export KQ_JVM_OPTS=${jvm_options[*]} KQ_CLI_OPTS=${jvm_options[*]}
java=("$kq_java_home/bin/java" "${jvm_options[@]}")

work=$(mktemp -d "${TMPDIR:-/tmp}/kq-scale.XXXXXX")
logs=$root/benchmarks/jmh/target/scale-logs/$part
rm -rf "$logs"
mkdir -p "$logs"
pids=()          # by node id
node_settings=() # KEY=VALUE, for every node
voters=3
timeout_seconds=60

stop_processes() {
  local pid
  for pid in $(jobs -p); do kill -9 "$pid" 2> /dev/null || true; done
  wait 2> /dev/null || true
  pids=()
}

cleanup() {
  stop_processes
  rm -rf "$work"
}
trap cleanup EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

free_ports() { # free_ports COUNT: the first of so many unused ports, below the ephemeral range
  local used base port hex
  used=$(cat /proc/net/tcp* | awk '{ sub(/.*:/, "", $2); print $2 }' | sort -u)
  for base in $(shuf -i 15000-$((32000 - $1)) -n 100); do
    for ((port = base; port < base + $1; port++)); do
      printf -v hex %04X "$port"
      [[ $used != *$hex* ]] || continue 2
    done
    echo "$base"
    return
  done
  fail "found no $1 free ports in a row" "stop other servers on this machine"
}
first_port=$(free_ports $((4 * ${nodes_max:-30})))
address() { echo "127.0.0.1:$((first_port + 4 * $1 + ${2:-0}))"; } # address NODE [LISTENER]
KQ_BOOTSTRAP_SERVER=$(address 0)
export KQ_BOOTSTRAP_SERVER

configure_node() { # configure_node ID
  local voter peers=''
  for ((voter = 0; voter < voters; voter++)); do peers+="${peers:+,}$voter@$(address "$voter" 2)"; done
  printf '%s\n' "node.id=$1" "data.dirs=$work/data/$1" "listeners=$(address "$1")" \
    "metadata.listener=$(address "$1" 1)" "node.listener=$(address "$1" 2)" "admin.listener=$(address "$1" 3)" \
    "metadata.peers=$peers" "${node_settings[@]}" > "$work/$1.properties"
}

start_nodes() { # start_nodes ID...: a process for each; returns when all are ready
  local id
  for id in "$@"; do
    configure_node "$id"
    : > "$work/$id.out"
    "$kq" server start --config "$work/$id.properties" >> "$work/$id.out" 2>> "$logs/node-$id.log" < /dev/null &
    pids[id]=$!
  done
  for id in "$@"; do await_ready "$id"; done
}

await_ready() { # await_ready ID
  local deadline=$((SECONDS + timeout_seconds))
  until grep -q ' ready ' "$work/$1.out"; do
    if ((SECONDS > deadline)) || ! kill -0 "${pids[$1]}" 2> /dev/null; then fail "node $1 did not start" "see $logs/node-$1.log"; fi
    sleep 0.2
  done
}

await_healthy() {
  local deadline=$((SECONDS + timeout_seconds))
  until "$kq" cluster health > "$work/health" 2>&1; do
    ((SECONDS <= deadline)) || fail "the cluster is not healthy: $(head -n 5 "$work/health")" "see the logs in $logs"
    sleep 1
  done
}

kill_node() { # kill_node ID
  kill -9 "${pids[$1]}"
  wait "${pids[$1]}" 2> /dev/null || true
}

cpu_ticks() { # of each node, one a line
  local pid
  for pid in "${pids[@]}"; do cat "/proc/$pid/stat"; done | awk '{ print $14 + $15 }'
}

node_pids() { (IFS=, && echo "${pids[*]}"); }

run_clients() { # run_clients CLASS ARGUMENT...: its output is figures
  local target=$root/benchmarks/jmh/target
  "${java[@]}" -Xms1g -Xmx2g -cp "$target/classes:$target/lib/*" "io.kq.benchmark.scale.clients.$1" "${@:2}" | record ||
    fail "the $part benchmark failed" "see the error above and the logs in $logs"
}

record() { tee -a "$work/figures"; }
figure() { printf '%s\t%s\t%s\t%s\n' "$1" "${#pids[@]}" "$2" "$3" | record; } # figure NAME VALUE UNIT

store_results() { # store_results SETTINGS
  local version archive=no
  [[ -z $quick ]] || return 0
  version=$("${java[@]}" -version 2>&1 | awk -F '"' '/version/ { print $2; exit }')
  [[ ! -f $home/lib/server.jsa ]] || archive=with
  {
    printf '# %s: %s, %s CPUs, %s GiB, Java %s, C1 only, %s class archive, %s\n' \
      "$(git -C "$root" rev-parse --short=8 HEAD)" "$(date -u +%F)" "$(nproc)" \
      "$(awk '/^MemTotal/ { printf "%.0f", $2 / 1048576 }' /proc/meminfo)" "$version" "$archive" "$1"
    cat "$work/figures"
  } > "$root/benchmarks/results/scale-$part.txt"
}
