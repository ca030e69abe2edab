#!/usr/bin/env bash
# Measures the heap bytes that a node allocates per produced batch of 64 KiB (one node, six partitions, acks=all).
# All allocations of the node count. The result depends on how long it has run, because C2 removes some of them.
#
#   benchmarks/heap.sh [ROUNDS]        default: 5; KQ_JAVA_HOME chooses the Java, a JDK
#
# Uses the distribution of this checkout: mvn -q -Dfast -DskipTests -pl deploy -am package.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
rounds=${1:-5}
# shellcheck source=one-node.sh
. "$root/benchmarks/one-node.sh"
jcmd=$kq_java_home/bin/jcmd
[[ -x $jcmd ]] || { printf 'error: %s is not a JDK\n  next: set KQ_JAVA_HOME to one\n' "$kq_java_home" >&2 && exit 1; }
# Room for a round without a collection: then what is used grows by what is made.
KQ_HEAP_OPTS='-Xms1g -Xmx1g' KQ_JVM_OPTS='-Xmn512m' start_node
"$home/bin/kq" topics --create --topic t --partitions 6 >"$work/out"

used() { "$jcmd" "$node" GC.heap_info | awk 'match($0, /used [0-9]+K/) { print substr($0, RSTART + 5, RLENGTH - 6); exit }'; }

send() { # send BATCHES: a record each, since two do not fit into one
  "$home/bin/kq" perf produce --topic t --num-records "$1" --record-size 65000 \
    --producer-props batch.size=65536 >"$work/out" 2>"$work/err" || { cat "$work/err" >&2 && exit 1; }
}

echo "heap bytes allocated per 64 KiB batch, $rounds rounds of 30,000 batches, Java $kq_version, $(nproc) processors"
send 100000
for ((round = 0; round < rounds; round++)); do
  "$jcmd" "$node" GC.run >"$work/out"
  before=$(used)
  send 30000
  after=$(used)
  if ((after > before)); then echo $(((after - before) * 1024 / 30000)); fi # else there was a collection
done | sort -n | awk '{ each[NR] = $1 } END { printf "min %d  median %d  max %d\n", each[1], each[int((NR + 1) / 2)], each[NR] }'
