#!/usr/bin/env bash
# Transactions under faults. For each client, three nodes on loopback go through the rows one after the other, under a workload
# that commits, aborts, copies with offsets and has zombies. Then the history is checked against T1 to T7. Needs no root.
#
#   system-tests/faults/transactions.sh list
#   system-tests/faults/transactions.sh [ROW...]      (default: all rows)
#
# Env: CLIENTS (default "kafka-consumer kafka-3 grpc"), SEED (default: random), KEEP=1 keeps the work directories of good runs,
# NO_BUILD=1 uses what is built.
#   kafka-consumer   Kafka's current Java client: KIP-890, and a KIP-848 group
#   kafka-classic    the same with a classic group
#   kafka-3          Kafka's Java client 3.9.2: the explicit path, and a classic group
#   grpc             kq's Java client
# Exits with 0, 1 if an invariant is violated or a row fails, 2 if it cannot run, or 3 if a run is inconclusive.
set -uo pipefail
# shellcheck source=workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/workload.sh"
read -r -a clients <<< "${CLIENTS:-kafka-consumer kafka-3 grpc}"
seed=${SEED:-$((RANDOM * 32768 + RANDOM))}
current=$(current_kafka)
main=io.kq.system.faults.transaction.TransactionFaultsMain

for client in "${clients[@]}"; do
  [[ $client =~ ^(kafka-consumer|kafka-classic|kafka-3|grpc)$ ]] \
    || refuse "there is no client '$client'" "use kafka-consumer, kafka-classic, kafka-3 or grpc"
done
build
if [[ ${1:-} == list ]]; then
  run_main "$current" "$main" list
  exit
fi

worst=0
results=()
for client in "${clients[@]}"; do
  version=$current driver=$client began=$SECONDS
  if [[ $client == kafka-3 ]]; then version=3.9.2 driver=kafka-classic; fi
  [[ $client == grpc ]] || fetch "$version"
  echo "== $client seed=$seed"
  run_main "$version" "$main" "$driver" "$seed" "$@"
  code=$?
  ((code != 2)) || refuse "invalid arguments" "system-tests/faults/transactions.sh list"
  ((code <= 3)) || exit "$code" # a signal
  results+=("$client: exit $code after $((SECONDS - began)) s")
  ((worst == 1 || code == 0)) || worst=$code
done
printf '%s\n' "${results[@]}"
exit "$worst"
