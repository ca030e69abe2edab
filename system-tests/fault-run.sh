#!/usr/bin/env bash
# The fault run: three nodes, several workloads, a schedule of faults, and all checkers. See system-tests/fault-run.md.
#
#   system-tests/fault-run.sh list                  the schedules, features, clients and operations
#   system-tests/fault-run.sh [OPTION...]           one schedule; the seed chooses whatever no option sets
#   system-tests/fault-run.sh seeds COUNT [OPTION...]   so many consecutive seeds
#   system-tests/fault-run.sh soak SECONDS          churn, after which the nodes' resources must have levelled off
#
# Options: --seed=N (default: a new one), --schedule=NAME, --features=A,B, --operations=A,B, --client=NAME (of the
# transactions), --distribution=ABSOLUTE_DIRECTORY (of the nodes).
# Env: NO_BUILD=1 uses what is built, KEEP=1 keeps the files of good runs, KAFKA_VERSION=3.9.2 uses that Java client,
# FAVOUR_STARTS=1 raises the priority of a node while it starts (root).
# Exits with 0, 1 if a rule is violated or an operation fails, 2 if it cannot run, or 3 if a run is inconclusive.
set -uo pipefail
# shellcheck source=faults/workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/faults/workload.sh"

main=FaultRunMain count=1 seed=$((RANDOM * 32768 + RANDOM))
if [[ ${1:-} == seeds || ${1:-} == soak ]]; then
  [[ ${2:-} =~ ^[1-9][0-9]{0,5}$ ]] || refuse "$1 takes a number from 1 to 999999, not '${2:-}'" "see the top of $0"
  if [[ $1 == seeds ]]; then count=$2 seed=$((seed / 20 * 20)) && shift 2; else main=SoakMain && shift; fi
fi
for option; do [[ $option != --seed=* ]] || seed=${option#*=}; done
[[ $seed =~ ^(0|[1-9][0-9]{0,17})$ ]] || refuse "the seed '$seed' is not a number of up to 18 digits" "see the top of $0"

build
jvm=(-Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m --enable-native-access=ALL-UNNAMED)
path=target/classes:target/test-classes:$(< target/test.classpath)
if [[ -n ${KAFKA_VERSION:-} ]]; then
  fetch "$KAFKA_VERSION"
  path=$jars/kafka-clients-$KAFKA_VERSION.jar:$(tr : '\n' <<< "$path" | grep -v /kafka-clients/ | paste -s -d :)
elif [[ target/test.jsa -nt target/test.classpath ]]; then
  # The class archive of .ci/junit, which needs its jars first.
  own=("$PWD"/target/kq-*[0-9].jar)
  path=$(tr : '\n' <<< "${own[0]}:$path" | grep '\.jar$' | paste -s -d :):target/test-classes
  jvm+=(-XX:SharedArchiveFile=target/test.jsa)
fi
java=("${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}java" "${jvm[@]}" -cp "$path")
[[ ${1:-} != list ]] || exec "${java[@]}" io.kq.system.operations.FaultRunMain list

# Nodes start many times in a run, and a class archive makes each start cheaper.
[[ -n ${NO_BUILD:-} || $home/lib/server.jsa -nt $home.built ]] || "$home/lib/make-archives"

# Firewall rules, resets and mounts stay inside namespaces that end with the run.
if [[ "$* " =~ --schedule=tier|[=,](s3[,\ ]|store-|total-loss) ]]; then
  java=("$root/broker-node/features/remote-s3/with-seaweedfs.sh" "${java[@]}")
elif ((EUID == 0)) && hash ip ss nft setpriv mkfs.ext4 python3 2> /dev/null && unshare --net --mount true 2> /dev/null; then
  # shellcheck disable=SC2016 # The inner shell expands it.
  java=(unshare --net --mount bash -c 'ip link set lo up && KQ_PRIVATE_NETWORK=$(readlink /proc/self/ns/net) exec "$@"' bash
    "${java[@]}" "-Dkq.outer.network=$(readlink /proc/self/ns/net)")
else
  echo "No network and disk faults: they need root, unshare, iproute2, nftables, e2fsprogs and python3."
fi

worst=0 results=()
for ((last = seed + count - 1; seed <= last; seed++)); do
  work=$(mktemp -d "${TMPDIR:-/tmp}/kq-fault-run.XXXXXX") || exit 2
  arguments=("$@") name=soak began=$SECONDS
  [[ $main == SoakMain ]] || { arguments+=("--seed=$seed") && name="seed $seed"; }
  "${java[@]}" "-Dkq.run.directory=$work" "io.kq.system.operations.$main" "${arguments[@]}"
  code=$?
  result="$name: exit $code after $((SECONDS - began)) s"
  if ((code == 2)) || [[ $code == 0 && -z ${KEEP:-} ]]; then rm -rf "$work"; else result+="; kept $work"; fi
  ((code != 2)) || exit 2
  results+=("$result")
  ((worst == 1 || code == 0)) || worst=$code
  ((code <= 3)) || break # a signal
done
printf '%s\n' "${results[@]}"
exit "$worst"
