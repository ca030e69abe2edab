#!/usr/bin/env bash
# Installs Confluent's unmodified Python and npm clients and runs them against three nodes. In each format, each client
# registers a schema, evolves it, has an incompatible change rejected, and writes one record with each version to a topic
# that validates payloads. Each client and `kq consume --decode` must then read what both wrote.
#
#   system-tests/schemas/run.sh [FORMAT...]      (default: avro protobuf json)
#
# Env: KQ (the launcher, default ./kq), KEEP=1 keeps the data and logs. Needs jq, npm and micromamba.
#
# Each client is a program with the arguments BOOTSTRAP REGISTRY_URL write|read FORMAT TOPIC. `read` prints ID:NOTE for
# each record.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$root/system-tests/schemas
tools=$root/system-tests/target/schemas
# shellcheck source=../claims.sh
. "$root/system-tests/claims.sh"

all=(avro protobuf json)
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-schemas.XXXXXX") || exit 1
dev=
clean_up() {
  [[ -z $dev ]] || { kill "$dev" && wait "$dev"; } 2>/dev/null
  if [[ ${KEEP:-} ]]; then say "kept $work"; else rm -rf "$work"; fi
}
trap clean_up EXIT

install_clients() {
  mkdir -p "$tools/node" && cp "$here"/{package.json,package-lock.json,.npmrc,npm_client.mjs} "$tools/node" || return
  cmp -s "$here/package-lock.json" "$tools/node/installed" ||
    { npm ci --silent --ignore-scripts --prefix "$tools/node" && cp "$here/package-lock.json" "$tools/node/installed"; } || return
  [[ -x $tools/python/bin/python ]] || micromamba create -q -y -p "$tools/python" --override-channels -c conda-forge \
    python=3.12 python-confluent-kafka=2.14.0 fastavro httpx attrs cachetools authlib orjson certifi \
    jsonschema pyrsistent protobuf googleapis-common-protos
}

start_cluster() {
  local deadline=$((SECONDS + 300))
  base=$(free_base 30) || return
  "$KQ" dev --data "$work/data" --brokers 3 --port-base "$base" --override group.initial.rebalance.delay.ms=0 >"$work/dev" 2>&1 &
  dev=$!
  until grep -qs 'schema.registry.url=' "$work/dev"; do
    if ! kill -0 "$dev" 2>/dev/null || ((SECONDS > deadline)); then
      cat "$work/dev" >&2
      return 1
    fi
    sleep 0.1
  done
  export KQ_BOOTSTRAP_SERVER=127.0.0.1:$base
}

# The clients use different nodes, so at least one of them is not the registry's leader.
client() { # client python|npm ARGUMENT...
  case $1 in
    python) timeout 120 "$tools/python/bin/python" "$here/python_client.py" "$KQ_BOOTSTRAP_SERVER" "http://127.0.0.1:$((base + 3))" "${@:2}" ;;
    npm) timeout 120 node "$tools/node/npm_client.mjs" "$KQ_BOOTSTRAP_SERVER" "http://127.0.0.1:$((base + 13))" "${@:2}" ;;
  esac
}
decoded_by_kq() { "$KQ" consume -q --topic "$1" --from-beginning --until-end --decode | jq -r '"\(.id):\(.note // "")"'; }
prints_the_records() { diff <("$@") <(printf '1:\n2:größer\n3:from kq\n') >&2; }

exercise() { # exercise FORMAT
  local writer reader topic
  for writer in python npm; do
    topic=$writer-$1
    check "the topic $topic validates payloads" "$KQ" topics --create --topic "$topic" --partitions 1 \
      --config value.schema.validation=payload --request-timeout 60s >/dev/null
    check "$writer registers, evolves and writes $1" client "$writer" write "$1" "$topic"
    check "kq produce encodes with the $1 schema of $writer" \
      "$KQ" produce --topic "$topic" --value-subject "$topic-value" <<<'{"id":3,"note":"from kq"}'
    for reader in python npm; do
      check "$reader reads the $1 topic of $writer" prints_the_records client "$reader" read "$1" "$topic"
    done
    check "kq consume decodes the $1 topic of $writer" prints_the_records decoded_by_kq "$topic"
  done
}
claim_avro() { exercise avro; }
claim_protobuf() { exercise protobuf; }
claim_json() { exercise json; }

export PYTHONUTF8=1 KAFKAJS_NO_PARTITIONER_WARNING=1
install_clients || { say "error: the clients cannot be installed" && exit 1; }
start_cluster || { say "error: the cluster did not start" && exit 1; }
run_claims "$@"
finish
