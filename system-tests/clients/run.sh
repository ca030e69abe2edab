#!/usr/bin/env bash
# Installs unmodified Kafka clients and runs them against three nodes, and against one with TLS and ACLs. What a client
# writes, with each of its codecs and logins, must read back identically over gRPC. What gRPC writes must reach the client's
# consumer group, which must resume at its offsets. The clients named *_transactions run confluent_transactions.py instead,
# and `recovery` has librdkafka and kafkajs meet an offset reset, a recreated topic and a late heartbeat response.
#
#   system-tests/clients/run.sh [CLIENT...]      (default: all; the names are in `all` below)
#   system-tests/clients/run.sh --quick          the clients in `quick`, each with its last codec and login
#
# Env: KQ (the launcher, default ./kq), KEEP=1 keeps the data and logs.
# Clients come from Debian (installed as root), Maven Central, npm and conda-forge (needs micromamba).
#
# Each client is a program with two commands. The value NULL stands for null.
#   BOOTSTRAP produce TOPIC CODEC          sends the lines KEY<tab>VALUE of standard input, with the header origin:test, to
#                                          a topic that may not exist yet
#   BOOTSTRAP consume TOPIC GROUP COUNT    prints COUNT records as `read_by_grpc` does, and commits
# If LOGIN is set, to `certificate` or a SASL mechanism, it connects with TLS as alice, whose files are in $CERTS.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$root/system-tests/clients
tools=$root/system-tests/target/clients
# shellcheck source=../claims.sh
. "$root/system-tests/claims.sh"
# shellcheck source=install.sh
. "$here/install.sh"

all=(kcat kafka_python confluent_old confluent confluent_848 kafkajs sarama java_2 java_3 java_4 java_4_848 spring
  platformatic platformatic_848 confluent_old_transactions confluent_transactions recovery)
quick=(kcat kafka_python kafkajs java_2)
is_quick=
records=1000
seconds_max=120
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-clients.XXXXXX") || exit 1
export PYTHONUTF8=1
unset LOGIN GROUP_PROTOCOL
# shellcheck source=clusters.sh
. "$here/clusters.sh"

clean_up() {
  stop_clusters
  if [[ ${KEEP:-} ]]; then say "kept $work"; else rm -rf "$work"; fi
}
trap clean_up EXIT

quietly() { # quietly COMMAND...: shows its output only if it fails
  "$@" >"$work/log" 2>&1 || { tail -n 20 "$work/log" >&2 && false; }
}
installed() { # installed COMMAND...
  quietly "$@" || { bad "the client cannot be installed" && false; }
}

lines() { # lines TAG
  seq "$records" | awk -v tag="$1" '{
    printf "key-%d\t%s\n", $1 % 7, $1 % 100 ? sprintf("%s %d Grüße 日本語 %0100d", tag, $1, $1) : "NULL"
  }'
}
with_header() { sed 's/^/origin:test\t/'; }
read_by_grpc() { # read_by_grpc TOPIC [OPTION...]
  timeout "$seconds_max" "$KQ" consume --topic "$@" --from-beginning --until-end --property null.literal=NULL \
    --property=print.{timestamp,partition,offset,headers,key}=true
}
same_per_key() { # same_per_key SENT RECEIVED: order is defined only within a partition
  diff <(with_header <"$1" | LC_ALL=C sort -s -t $'\t' -k2,2) <(cut -f 4- "$2" | LC_ALL=C sort -s -t $'\t' -k2,2)
}
# Some clients silently send batches uncompressed if they mistrust the versions that a broker advertises.
is_stored_with() { # is_stored_with TOPIC CODECS
  local codec
  "$KQ" inspect "$data_directory" --topic "$1" --records >"$work/batches" || return
  for codec in $2; do
    awk -v codec="$codec" '$6 == codec && $2 ~ /^[0-9]+\.\./ { found = 1 } END { exit !found }' "$work/batches" ||
      { echo "no batch of $1 is stored with codec $codec" && return 1; }
  done
}

# $work/TOPIC.sent has all lines that were sent to a topic, and $work/GROUP.read all that a group has printed.
client_writes() { # client_writes TOPIC CODEC CLIENT...
  lines "$2 ${LOGIN-}" >"$work/lines"
  timeout "$seconds_max" "${@:3}" "$KQ_BOOTSTRAP_SERVER" produce "$1" "$2" <"$work/lines" &&
    cat "$work/lines" >>"$work/$1.sent"
}
grpc_writes() { # grpc_writes TOPIC CODEC TAG
  lines "$2 $3" | tee -a "$work/$1.sent" | with_header |
    "$KQ" produce --topic "$1" --compression-codec "$2" --property=parse.{headers,key}=true --property null.marker=NULL
}
grpc_reads() { # grpc_reads TOPIC
  read_by_grpc "$1" >"$work/$1.grpc" && same_per_key "$work/$1.sent" "$work/$1.grpc"
}
group_reads() { # group_reads TOPIC GROUP CLIENT...: what it has not read yet
  local unread
  touch "$work/$2.read"
  unread=$(($(wc -l <"$work/$1.sent") - $(wc -l <"$work/$2.read")))
  timeout "$seconds_max" "${@:3}" "$KQ_BOOTSTRAP_SERVER" consume "$1" "$2" "$unread" >>"$work/$2.read" &&
    same_per_key "$work/$1.sent" "$work/$2.read"
}
both_read_the_same() { # both_read_the_same TOPIC GROUP
  grpc_reads "$1" && diff <(LC_ALL=C sort "$work/$1.grpc") <(LC_ALL=C sort "$work/$2.read")
}
prepare_topic() { # prepare_topic TOPIC CODECS: once, for all clients with these codecs
  local codec
  [[ ! -f $work/$1.sent ]] || return 0
  "$KQ" topics --create --topic "$1" --partitions 3 || return
  for codec in $2; do grpc_writes "$1" "$codec" first || return; done
}

selected() { # selected WORDS
  if [[ $is_quick ]]; then echo "${1##* }"; else echo "$1"; fi
}
exercise_plaintext() { # exercise_plaintext NAME CODECS CLIENT...
  local name=$1 codecs codec topic
  codecs=$(selected "$2")
  topic=grpc-${codecs// /-}
  use_plaintext_cluster
  for codec in $codecs; do
    check "$name writes with codec $codec" quietly client_writes "$name" "$codec" "${@:3}"
  done
  check "gRPC reads what $name wrote" quietly grpc_reads "$name"
  check "the batches are stored with their codecs" quietly is_stored_with "$name" "$codecs"
  quietly prepare_topic "$topic" "$codecs" || bad "gRPC writes with these codecs"
  check "a group of $name reads what gRPC wrote with these codecs" quietly group_reads "$topic" "$name" "${@:3}"
  quietly grpc_writes "$topic" "$codec" "$name" || bad "gRPC writes more"
  check "the group resumes at its offsets" quietly group_reads "$topic" "$name" "${@:3}"
  check "both protocols read the same timestamps, partitions and offsets" quietly both_read_the_same "$topic" "$name"
}
exercise_secured() { # exercise_secured NAME LOGINS CLIENT...
  local name=$1 topic=alice-$1 login
  use_secured_cluster
  for login in $(selected "$2"); do
    LOGIN=$login check "$name writes with TLS and $login" quietly client_writes "$topic" none "${@:3}"
  done
  LOGIN=$login check "a group of $name reads with TLS and $login" quietly group_reads "$topic" "$topic" "${@:3}"
  check "gRPC reads the same with TLS" quietly both_read_the_same "$topic" "$topic"
}
exercise() { # exercise NAME CODECS LOGINS CLIENT...
  exercise_plaintext "$1" "$2" "${@:4}"
  [[ -z $3 ]] || exercise_secured "$1" "${@:3}"
}

transaction_case() { # transaction_case TOPIC CASE PYTHON
  "$KQ" topics --create --topic "$1" --partitions 3 &&
    timeout "$seconds_max" "$3" "$here/confluent_transactions.py" "$KQ_BOOTSTRAP_SERVER" "$2" "$1" >"$work/$1.committed" &&
    timeout "$seconds_max" "$KQ" consume --topic "$1" --from-beginning --until-end --isolation-level read_committed \
      >"$work/$1.grpc" &&
    diff <(LC_ALL=C sort "$work/$1.committed") <(LC_ALL=C sort "$work/$1.grpc")
}
exercise_transactions() { # exercise_transactions NAME PYTHON
  local case
  use_plaintext_cluster
  for case in commit abort fencing offsets; do
    check "$1 and gRPC read only what is committed: $case" quietly transaction_case "$1-$case" "$case" "$2"
  done
}

kafkajs_prints() { # kafkajs_prints EXPECTED COMMAND TOPIC
  diff <(echo "$1") <(timeout "$seconds_max" node "$tools/node/kafkajs_client.mjs" "$KQ_BOOTSTRAP_SERVER" "${@:2}")
}
recovery_case() { # recovery_case CASE
  KQ=$KQ timeout "$seconds_max" "$tools/confluent/bin/python" "$here/confluent_recovery.py" "$KQ_BOOTSTRAP_SERVER" "$1" "$1"
}
# Offset 0 is out of range in this topic, so a consumer that starts there falls back to the latest offset.
prepare_earliest() {
  echo '{"version":1,"partitions":[{"topic":"earliest","partition":0,"offset":3}]}' >"$work/delete.json"
  "$KQ" topics --create --topic earliest --partitions 1 && seq 10 | "$KQ" produce --topic earliest &&
    "$KQ" records --delete --offset-json-file "$work/delete.json"
}
grpc_group_starts_at_earliest() {
  kafkajs_prints -2 reset earliest &&
    diff <(seq 4 10) <(timeout "$seconds_max" "$KQ" consume --topic earliest --group earliest --max-messages 7)
}
exercise_recovery() {
  use_plaintext_cluster
  quietly prepare_earliest || bad "gRPC writes and deletes records"
  check "kafkajs resets a group to offset -2" quietly kafkajs_prints -2 reset earliest
  check "librdkafka then starts at the earliest offset" quietly recovery_case earliest
  check "so does a gRPC member" quietly grpc_group_starts_at_earliest
  check "kafkajs produces to a recreated topic" quietly kafkajs_prints "0 1 0 1" recreate kafkajs-recreated
  check "librdkafka produces to a recreated topic" quietly recovery_case recreated
  check "also after its leader has moved" quietly recovery_case recreated_and_moved
  check "librdkafka waits for a late heartbeat response" quietly recovery_case late_response
  check "a rebalance completes after a heartbeat has timed out" quietly recovery_case lost_response
}

# The client fetches both partitions in one request. If only one leader moves, it retries that request at the same node.
stream_survives_a_leader_move() { # stream_survives_a_leader_move TOPIC CLIENT...
  local reader
  "$KQ" topics --create --topic "$1" --replica-assignment 0:1:2,0:1:2 && grpc_writes "$1" none before || return
  : >"$work/$1.read"
  timeout "$seconds_max" "${@:2}" "$KQ_BOOTSTRAP_SERVER" consume "$1" "$1" $((2 * records)) >>"$work/$1.read" &
  reader=$!
  while (($(wc -l <"$work/$1.read") < records)) && kill -0 "$reader"; do sleep 0.1; done
  if ! { "$KQ" reassign --execute --topic "$1" --partition 1 --replicas 1,0,2 --wait &&
    "$KQ" leaders --elect --election-type preferred --topic "$1" --partition 1 && grpc_writes "$1" none after; }; then
    kill "$reader"
  fi
  wait "$reader" && same_per_key "$work/$1.sent" "$work/$1.read"
}
exercise_platformatic() { # exercise_platformatic NAME CODECS LOGINS
  local client=(node "$tools/node/platformatic_client.mjs")
  installed from_npm || return
  exercise "$@" "${client[@]}"
  use_plaintext_cluster
  check "a stream of $1 survives when one of its leaders moves" quietly stream_survives_a_leader_move "$1-moved" "${client[@]}"
}

every_codec="none gzip snappy zstd lz4"
without_token="certificate PLAIN SCRAM-SHA-256 SCRAM-SHA-512"
every_login="$without_token OAUTHBEARER"
exercise_java() { # exercise_java NAME CODECS LOGINS GROUP ARTIFACT VERSION CLASS: the caller may set `java`
  installed from_maven "${@:4}" &&
    exercise "${@:1:3}" "${java:-java}" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$tools/$5-$6:$tools/$5-$6/*" "$7"
}
exercise_kafka_clients() { # exercise_kafka_clients NAME CODECS LOGINS VERSION
  exercise_java "${@:1:3}" org.apache.kafka kafka-clients "$4" JavaClient
}
has_confluent() { installed from_conda_forge "$tools/confluent" python python=3.12 python-confluent-kafka=2.14.0; }
exercise_confluent() { # exercise_confluent NAME CODECS LOGINS
  has_confluent && exercise "$@" "$tools/confluent/bin/python" "$here/confluent_client.py"
}

claim_kcat() { installed from_debian kcat && exercise kcat "$every_codec" "$without_token" "$here/kcat_client.sh"; }
claim_kafka_python() {
  installed from_debian python3-kafka python3-snappy python3-lz4 python3-zstandard &&
    exercise kafka-python "$every_codec" "$every_login" /usr/bin/python3 "$here/kafka_python_client.py"
}
claim_confluent_old() {
  installed from_debian python3-confluent-kafka &&
    exercise confluent-old "$every_codec" "$every_login" /usr/bin/python3 "$here/confluent_client.py"
}
claim_confluent() { exercise_confluent confluent "$every_codec" "$every_login"; }
claim_confluent_848() { GROUP_PROTOCOL=consumer exercise_confluent confluent-848 lz4 SCRAM-SHA-512; }
claim_confluent_old_transactions() {
  installed from_debian python3-confluent-kafka && exercise_transactions confluent-old /usr/bin/python3
}
claim_confluent_transactions() { has_confluent && exercise_transactions confluent "$tools/confluent/bin/python"; }
claim_kafkajs() { installed from_npm && exercise kafkajs "none gzip" "$every_login" node "$tools/node/kafkajs_client.mjs"; }
claim_platformatic() { exercise_platformatic platformatic "$every_codec" "$every_login"; }
claim_platformatic_848() { GROUP_PROTOCOL=consumer exercise_platformatic platformatic-848 lz4 SCRAM-SHA-512; }
claim_recovery() { has_confluent && installed from_npm && exercise_recovery; }
claim_sarama() { installed build_sarama && exercise sarama "none gzip snappy lz4" "certificate PLAIN" "$tools/sarama"; }
claim_java_2() {
  # Its SASL logins call Subject.getSubject, which throws from Java 23 on.
  local java=$tools/openjdk-17/bin/java
  installed from_conda_forge "$tools/openjdk-17" java openjdk=17 &&
    exercise_kafka_clients java-2 "$every_codec" "$without_token" 2.7.2
}
claim_java_3() { exercise_kafka_clients java-3 "$every_codec" "$without_token" 3.9.1; }
claim_java_4() { exercise_kafka_clients java-4 "$every_codec" "$without_token" 4.4.0; }
claim_java_4_848() { GROUP_PROTOCOL=consumer exercise_kafka_clients java-4-848 zstd certificate 4.4.0; }
claim_spring() { exercise_java spring lz4 "" org.springframework.kafka spring-kafka 4.2.0 SpringClient; }

if [[ $* == --quick ]]; then
  is_quick=1
  set -- "${quick[@]}"
fi
mkdir -p "$tools"
run_claims "$@"
if ((passed > 0)); then check "no node has logged an error" has_no_logged_error; fi
finish
