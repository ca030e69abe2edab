#!/usr/bin/env bash
# Measures a node's memory under tenfold overload: ten producers each request the rate that one reached alone, with buffers that
# total five times the node's heap. The topic has flush=fsync, so batches wait in the node for their acknowledgement.
# Fails if a send fails or if the number of records read back differs from the number sent.
#
#   benchmarks/overload.sh [RECORDS]        of 1 KiB, for each producer; default: 2000000, which needs 25 GB in TMPDIR
#
# Uses the distribution of this checkout: mvn -q -Dfast -DskipTests -pl deploy -am package.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
records=${1:-2000000}
# shellcheck source=one-node.sh
. "$root/benchmarks/one-node.sh"

send() { # send RECORDS PER_SECOND
  "$home/bin/kq" perf produce -q --topic t --record-size 1024 --num-records "$1" --throughput "$2" \
    --producer-props buffer.memory=$((128 << 20)) | tail -n 1
}
memory() { awk '/^VmHWM/ { most = $2 } /^VmRSS/ { printf "%.0f MiB, peak %.0f", $2 / 1024, most / 1024 }' "/proc/$node/status"; }

KQ_HEAP_OPTS='-Xms256m -Xmx256m' start_node
"$home/bin/kq" topics --create --topic t --partitions 6 --config flush=fsync >"$work/out"
echo "a node with 256 MiB of heap, Java $kq_version, $(nproc) processors: $(memory)"
rate=$(send "$records" -1 | awk '{ printf "%.0f", $4 }')
echo "one producer, $rate records/s: $(memory)"

producers=() SECONDS=0
trap 'for job in $(jobs -pr); do pkill -9 -P "$job" || true; done; finish' EXIT
for i in {1..10}; do
  send "$records" "$rate" >"$work/producer-$i" &
  producers+=($!)
done
while (($(jobs -pr | grep -cvx "$node") > 0)); do
  sleep 5
  kill -0 "$node" 2>/dev/null || { echo 'error: the node exited' && tail "$work"/{node,node.err,logs/kq.log} && exit 1; } >&2
  echo "ten producers, after $SECONDS s: $(memory)"
done
for producer in "${producers[@]}"; do wait "$producer"; done
echo "one of them: $(<"$work/producer-1")"
printf 'afterwards: ' && send 5000 1000

sent=$((11 * records + 5000))
found=$("$home/bin/kq" perf consume --topic t --num-records $((sent + 1)) --hide-header 2>"$work/err" | awk -F ', *' '{ print $5 }' || true)
echo "read back $found of $sent records"
[[ $found == "$sent" ]] || { cat "$work/err" >&2 && exit 1; }
