#!/usr/bin/env bash
# Has a release write the archive that ReleasedDataIT opens. Needs jq, libfaketime and a built checkout; for the environment see common.sh.
#
#   system-tests/release/write-data.sh VERSION [PORT]      the nodes listen on 127.0.0.1, PORT to PORT+5 (default: 14092)
#
# The archive holds:
#   stopped/data, killed/data     a node's data directory after SIGTERM; the same after more writes and kill -9
#   */expected.jsonl              commands, each with the JSON that the release printed for it in that state
#   killed/kq.backup              what `kq cluster backup` wrote just before the kill
#   busy/data, busy/data-1        from 0.2.0: two killed nodes with work in progress (write-busy-data.sh)
#   tiered/data, tiered/bucket    from 0.3.0: a killed node with tiers and a queue, and its bucket (write-tiered-data.sh)
#   backed-up/data, .../bucket    from 0.4.0: the same with restore points, jobs, user groups and mirrors (write-backed-up-data.sh)
#   deleted/data, .../bucket      from 0.4.0: the same with a deleted topic that does not expire (write-deleted-data.sh)
#   separate/data, .../bucket     from 0.5.0: the same with metadata.dir, a purge, held jobs and copied access rules (write-separate-data.sh)
set -euo pipefail
# shellcheck source=system-tests/release/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"
choose_release "${1-}"
archive=$root/system-tests/src/test/resources/release/data-$release_commit.zip
port=${2:-14092}
home=$(release_home)
work=$(mktemp -d)
node='' second=''
trap '[[ -z $node ]] || kill -9 "$node"; [[ -z $second ]] || kill -9 "$second"; rm -rf "$work"' EXIT
cd "$work"
export KQ_BOOTSTRAP_SERVER=127.0.0.1:$port

kq() { "$home/bin/kq" "$@"; }

await() {
  local deadline=$((SECONDS + 120))
  until "$@"; do
    ((SECONDS < deadline)) || refuse "timed out waiting for: $*" "the node's log ends with: $(tail -n 3 node.log)"
    sleep 0.2
  done
}

start() {
  : >node.out
  # A boot id that no machine has: the killed directory opens the same way everywhere, as after a reboot.
  KQ_JVM_OPTS=-Dkq.boot.id=released "$home/bin/kq" server start --config kq.properties >node.out 2>node.log &
  node=$!
  await grep -q ' ready ' node.out
}

# start_second SETTING...: another node, on the next three ports.
start_second() {
  printf '%s\n' "$@" "listeners=127.0.0.1:$((port + 3))" "metadata.listener=127.0.0.1:$((port + 4))" \
    "node.listener=127.0.0.1:$((port + 5))" admin.listener=127.0.0.1:0 >second.properties
  : >second.out
  KQ_JVM_OPTS=-Dkq.boot.id=released "$home/bin/kq" server start --config second.properties >second.out 2>second.log &
  second=$!
  await grep -q ' ready ' second.out
}

# stop_second SIGNAL
stop_second() {
  kill "-$1" "$second"
  wait "$second" || true
  second=
}

# stop SIGNAL STATE: ends the node and keeps its data directory.
stop() {
  kill "-$1" "$node"
  wait "$node" || true
  node=
  cp -r data "$2/data"
  rm -f "$2"/data/index/LOG* # RocksDB's diagnostics name the host and the directory
}

# produce TOPIC FIRST LAST [OPTION...]: keyed records with a header, in small batches so that segments roll.
produce() {
  seq "$2" "$3" | jq -c '{key: "key-\(. % 7)", value: "value \(.) \("ü" * (. % 40 + 1)) \(. * 7919 | tostring | @base64)",
    headers: [{key: "n", value: tostring}]}' | kq produce --topic "$1" --input-format jsonl --batch-size 1024 "${@:4}"
}

leave_kafka_client_state() {
  java -cp "$root/examples/target/lib/*:$(echo "$home"/lib/slf4j-api-*.jar)" \
    "$root/system-tests/src/test/java/io/kq/system/release/KafkaClientState.java" "$KQ_BOOTSTRAP_SERVER"
}

is_compacted() { (($(kq consume --topic compacted --from-beginning --until-end 2>/dev/null | wc -l) <= 9)); }

# expect FILTER ARGUMENT...: a command and what it prints, through a jq FILTER that drops prose and what time, a restart or a restore changes.
expect() {
  kq "${@:2}" -o jsonl 2>/dev/null | jq -sc --arg command "${*:2} -o jsonl" "{command: \$command, output: map($1)}"
}

describe() {
  expect . cluster id
  expect 'del(.partitions[] | .leaderEpoch, .partitionEpoch)' topics --describe
  expect 'del(.entry.documentation)' configs --describe --entity-type brokers --entity-default
  expect . configs --describe --entity-type users
  expect . acls --list
  expect 'del(.reason, .groupEpoch, .partitions[].lagMs)' groups --describe --group billing
  expect . offsets --topic trimmed --time earliest
  expect . consume --topic codecs --partition 0 --from-beginning --until-end
  expect . consume --topic codecs --partition 1 --from-beginning --until-end
  expect . consume --topic compacted --from-beginning --until-end
  expect . consume --topic trimmed --from-beginning --until-end
}

cat >kq.properties <<PROPERTIES
node.id=0
data.dirs=data
listeners=127.0.0.1:$port
metadata.listener=127.0.0.1:$((port + 1))
node.listener=127.0.0.1:$((port + 2))
admin.listener=127.0.0.1:0
log.cleaner.backoff.ms=200ms
PROPERTIES
mkdir stopped killed

start
# Nothing may expire, however old the archive gets.
forever=(--config retention.ms=-1 --config segment.bytes=4096)
kq topics --create --topic codecs --partitions 2 "${forever[@]}"
kq topics --create --topic trimmed "${forever[@]}"
kq topics --create --topic compacted "${forever[@]}" --config cleanup.policy=compact \
  --config delete.retention.ms=36500d --config min.cleanable.dirty.ratio=0
kq topics --create --topic deleted
kq topics --delete --topic deleted
first=1
for codec in none gzip snappy lz4 zstd; do
  produce codecs "$first" $((first + 59)) --partition 0 --compression-codec "$codec"
  first=$((first + 60))
done
produce codecs 1 10 --partition 1
produce trimmed 1 150
echo '{"partitions":[{"topic":"trimmed","partition":0,"offset":101}],"version":1}' >offsets.json
kq records --delete --offset-json-file offsets.json
produce compacted 1 150
# A tombstone, then a record that needs a segment of its own: all before it can be compacted.
jq -nc '{key: "key-3", value: null}' | kq produce --topic compacted --input-format jsonl
jq -nc '{key: "last", value: ("x" * 4000)}' | kq produce --topic compacted --input-format jsonl
await is_compacted
kq consume --topic trimmed --group billing --from-beginning --max-messages 20 >/dev/null
kq configs --alter --entity-type brokers --entity-default --add-config log.retention=3d
kq configs --alter --broker 0 --add-config replication.catchup.rate=10MiB
kq configs --alter --user alice --add-config producer_byte_rate=1MiB
kq acls --add --allow-principal User:alice --producer --topic codecs
describe >stopped/expected.jsonl
stop TERM stopped

# These changes are in no checkpoint, index flush or Raft snapshot.
start
produce codecs 301 400 --partition 0 --compression-codec zstd
produce codecs 11 20 --partition 1
kq consume --topic trimmed --group billing --max-messages 10 >/dev/null
kq configs --alter --topic codecs --add-config max.message.bytes=2MiB
kq configs --alter --user bob --add-config consumer_byte_rate=2MiB
kq acls --add --allow-principal User:bob --consumer --topic trimmed --group billing
describe >killed/expected.jsonl
kq cluster backup killed/kq.backup
stop KILL killed

states=(stopped killed)
if [[ $1 != 0.1.0 ]]; then
  # shellcheck source=system-tests/release/write-busy-data.sh
  . "$root/system-tests/release/write-busy-data.sh"
  states+=(busy)
fi
if [[ $1 != 0.[12].0 ]]; then
  # shellcheck source=system-tests/release/write-tiered-data.sh
  . "$root/system-tests/release/write-tiered-data.sh"
  states+=(tiered)
fi
if [[ $1 != 0.[123].0 ]]; then
  # shellcheck source=system-tests/release/write-backed-up-data.sh
  . "$root/system-tests/release/write-backed-up-data.sh"
  # shellcheck source=system-tests/release/write-deleted-data.sh
  . "$root/system-tests/release/write-deleted-data.sh"
  states+=(backed-up deleted)
fi

if [[ $1 != 0.[1234].0 ]]; then
  # shellcheck source=system-tests/release/write-separate-data.sh
  . "$root/system-tests/release/write-separate-data.sh"
  states+=(separate)
fi

# The two excluded files record where the volumes were mounted, which may change.
if grep -rlF --exclude=metadata-{location,owner} "$work" "${states[@]}"; then
  refuse "these files name the directory $work" "leave them out of the archive"
fi
mkdir -p "${archive%/*}"
jar --create --no-manifest --file "$archive" "${states[@]}"
echo "wrote $archive"
