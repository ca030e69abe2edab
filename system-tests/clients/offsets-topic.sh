#!/usr/bin/env bash
# Reads __consumer_offsets of three nodes with Debian's Burrow, Kafka's console consumer and kq consume.
#
#   system-tests/clients/offsets-topic.sh
#
# Env: KQ (the launcher, default ./kq), KEEP=1 keeps the data and logs, KAFKA_LIBS (a directory with kafka-tools and its
# dependencies; default: from Maven Central). Burrow comes from Debian, and is installed as root.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$root/system-tests/clients
tools=$root/system-tests/target/clients
# shellcheck source=../claims.sh
. "$root/system-tests/claims.sh"
# shellcheck source=install.sh
. "$here/install.sh"

kafka_version=4.4.0
libs=${KAFKA_LIBS:-$tools/kafka-tools-$kafka_version}
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-offsets-topic.XXXXXX") || exit 1
# shellcheck source=clusters.sh
. "$here/clusters.sh"

clean_up() {
  stop_clusters
  if [[ ${KEEP:-} ]]; then say "kept $work"; else rm -rf "$work"; fi
}
trap clean_up EXIT

fail() {
  say "error: $1"
  exit 1
}
expect() { # expect WHAT PATTERN COMMAND...: waits until the command prints a line that matches
  local deadline=$((SECONDS + 120))
  until "${@:3}" >"$work/said" 2>&1 && grep -qE "$2" "$work/said"; do
    ((SECONDS < deadline)) || { bad "$1: no line matches $2 in: $(tail -n 20 "$work/said")" && return; }
    sleep 0.3
  done
  ok "$1"
}

start_console_consumer() { # start_console_consumer OUTPUT OPTION...
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$libs/*" org.apache.kafka.tools.consumer.ConsoleConsumer \
    --bootstrap-server "$KQ_BOOTSTRAP_SERVER" --from-beginning "${@:2}" >"$work/$1" 2>"$work/$1.err" &
  pids+=("$!")
}
start_formatter() { # start_formatter OUTPUT CLASS
  start_console_consumer "$1" --topic __consumer_offsets --group "$1" --formatter "org.apache.kafka.tools.consumer.$2"
}

# One Burrow watches the cluster under three names: without a client profile (Fetch v0), with the kafka-version of Debian's
# sample file (Fetch v2), and with a newer one (Fetch v4).
profiles=(default old new)
burrow_cluster() { # burrow_cluster PROFILE
  local profile=
  [[ $1 == default ]] || profile="client-profile = \"$1\""
  cat <<END
[cluster.$1]
class-name = "kafka"
servers = ["$KQ_BOOTSTRAP_SERVER"]
$profile
topic-refresh = 1
offset-refresh = 1
[consumer.$1]
class-name = "kafka"
cluster = "$1"
servers = ["$KQ_BOOTSTRAP_SERVER"]
$profile
END
}

# Burrow insists on a ZooKeeper address, but needs the server only for notifications. It gets that of its own HTTP server.
start_burrow() {
  burrow_port=$(free_base 1) || exit 1
  cat >"$work/burrow.toml" <<END
[general]
pidfile = "$work/burrow.pid"
[zookeeper]
servers = ["127.0.0.1:$burrow_port"]
root-path = "/"
[client-profile.old]
kafka-version = "0.10.0"
[client-profile.new]
kafka-version = "2.0.0"
$(for profile in "${profiles[@]}"; do burrow_cluster "$profile"; done)
[evaluator.default]
class-name = "caching"
expire-cache = 1
[httpserver.default]
address = "127.0.0.1:$burrow_port"
END
  Burrow -config-dir "$work" >"$work/burrow.log" 2>&1 &
  pids+=("$!")
}
ask_burrow() { curl -sf --noproxy '*' "http://127.0.0.1:$burrow_port/v3/kafka/$1"; }
expect_of_burrow() { # expect_of_burrow WHAT PATTERN PATH
  local profile
  for profile in "${profiles[@]}"; do expect "$1 ($profile profile)" "$2" ask_burrow "$profile/$3"; done
}

commit() { # commit GROUP OFFSET
  "$KQ" groups --reset-offsets --group "$1" --topic orders --to-offset "$2" --execute >"$work/said" 2>&1 ||
    fail "the commit failed: $(cat "$work/said")"
}

from_debian burrow curl || fail "Burrow cannot be installed"
[[ -d $libs ]] || mvn -B -q -f "$here/pom.xml" dependency:copy-dependencies -Dclient.group=org.apache.kafka \
  -Dclient.artifact=kafka-tools -Dclient.version="$kafka_version" -DoutputDirectory="$libs" ||
  fail "Kafka's tools cannot be installed"

use_plaintext_cluster
"$KQ" topics --create --topic orders --partitions 1 >/dev/null || fail "the topic cannot be created"
seq 100 | "$KQ" produce --topic orders || fail "the records cannot be produced"
commit billing 30
# Burrow cannot fetch zstd, so the offsets topic must not take this default.
"$KQ" configs --alter --entity-type brokers --entity-default --add-config compression.type=zstd >/dev/null ||
  fail "the default compression cannot be set"

start_burrow
expect_of_burrow "Burrow's first request creates the topic" __consumer_offsets topic
expect_of_burrow "Burrow reports the lag of an earlier commit" '"totallag":70\b' consumer/billing/lag
commit billing 95
expect_of_burrow "Burrow follows a new commit" '"totallag":5\b' consumer/billing/lag

# Burrow forgets a group, with its owners, if it is asked for it before the group's first commit.
commit live 0
expect_of_burrow "Burrow finds a new group" '"totallag":100\b' consumer/live/lag
start_console_consumer orders --topic orders --group live --command-property client.id=live-client \
  --command-property auto.commit.interval.ms=200
expect_of_burrow "Burrow shows who owns a partition" '"owner":"/127.0.0.1".*"totallag":0\b' consumer/live/lag

start_formatter commits OffsetsMessageFormatter
start_formatter groups GroupMetadataMessageFormatter
expect "Kafka's offsets formatter prints a commit" '"group":"billing","topic":"orders","partition":0[}]+,"value":[^}]*"offset":95' \
  cat "$work/commits"
expect "Kafka's group formatter prints a member" '"group":"live".*"clientId":"live-client"' cat "$work/groups"
"$KQ" groups --delete --group billing >/dev/null || fail "the group cannot be deleted"
expect "Kafka's offsets formatter prints a tombstone" '"group":"billing","topic":"orders","partition":0[}]+,"value":null' \
  cat "$work/commits"

read_keys() {
  "$KQ" consume --topic __consumer_offsets --from-beginning --until-end --property print.key=true | tr -cd '[:print:]\n'
}
expect "kq consume reads the topic over gRPC" 'billing.*orders' read_keys

! grep -E 'failed to decode|consume error|failed to fetch offsets' "$work/burrow.log" || fail "Burrow could not read a response"
has_no_logged_error || fail "a node has logged an error"
((failed == 0))
