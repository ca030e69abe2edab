#!/usr/bin/env bash
# Tiered storage under faults, with node processes and SeaweedFS on loopback. Needs no root, but what remote-s3/with-seaweedfs.sh needs.
#
#   system-tests/faults/tiered.sh [PART...]      (default: both)
#
#   restore        Leaders are killed, the store hangs and a replica is added. The history is checked, and the bucket must have no
#                  orphan. Then all disks are destroyed, and the cluster that is restored from the bucket is compared with the lost one.
#   transactions   The workload of transactions.sh with Kafka's Java client, on tiered topics.
#
# Env: SEED (of the transactions; default: random), KEEP=1 keeps the work directories of good runs, NO_BUILD=1 uses what is built.
# Exits with 0, 1 if a part fails, or 2 if an argument is invalid or kq is not built.
set -uo pipefail
# shellcheck source=workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/workload.sh"

beside_store() { # beside_store CLASS ARGUMENT...
  "$root/remote-s3/with-seaweedfs.sh" "${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}java" -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    -cp "target/classes:target/test-classes:$(< target/test.classpath)" "io.kq.system.faults.tiered.$1" "${@:2}"
}

restore() {
  local work
  work=$(mktemp -d "$PWD/target/tiered.XXXXXX") || exit 2
  if ! beside_store TieredFaultsMain "$work"; then
    printf 'The logs and the history are in %s\n' "$work" >&2
    return 1
  fi
  [[ -n ${KEEP:-} ]] || rm -r "$work"
}

transactions() {
  local seed=${SEED:-$((RANDOM * 32768 + RANDOM))}
  echo "seed=$seed"
  beside_store TieredTransactionsMain kafka-consumer "$seed"
}

(($# > 0)) || set -- restore transactions
for part; do
  [[ $part =~ ^(restore|transactions)$ ]] || refuse "there is no part '$part'" "use restore or transactions"
done
build
status=0
for part; do
  echo "== $part"
  case $part in
    restore) restore || status=1 ;;
    transactions) transactions || status=1 ;;
  esac
done
exit "$status"
