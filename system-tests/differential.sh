#!/usr/bin/env bash
# Runs seeded scripts of raw requests against Apache Kafka, which it fetches from Maven Central, and against kq, and compares
# the responses. Everything runs on loopback.
#
#   system-tests/differential.sh [--seeds=N] [--first=SEED] [--scripts=REGEX] [--reuse] [--record]
#
#   --seeds     The number of seeds (default: 2000). From 2000 on, an unused entry of known-differences.txt fails the run.
#   --first     The first seed (default: a random one).
#   --scripts   Only the seeds of these scripts: classic, consumer, offsets, log, compaction, topic or expiry.
#   --reuse     Takes Kafka's responses from the last run, for the seeds that it had.
#   --record    Replaces the sample of Kafka's responses that `mvn verify` uses. Needed after a script has changed.
#
# Env: NO_BUILD=1 uses the last build.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

kafka=4.4.0
first=$((RANDOM * 32768 + RANDOM))
options=()
for option; do
  if [[ $option =~ ^--first=([0-9]+)$ ]]; then
    first=$((10#${BASH_REMATCH[1]}))
  elif [[ $option =~ ^--(seeds=[1-9][0-9]*|scripts=.+)$ ]]; then
    options+=("-Dkq.${option#--}")
  elif [[ $option == --reuse || $option == --record ]]; then
    options+=("-Dkq.${option#--}=true")
  else
    printf 'error: invalid option %s\n  next: system-tests/differential.sh --seeds=200 --first=0\n' "$option" >&2
    exit 2
  fi
done

[[ ${NO_BUILD-}${SKIP_BUILD-} ]] || mvn -B -q -Dfast -DskipTests -pl broker-node/tests -am package
system-tests/mirror.sh --fetch "$kafka"
echo "First seed: $first"
exec .ci/junit "-Dkq.kafka.classpath=$PWD/broker-node/features/mirror/target/kafka/$kafka.classpath" "-Dkq.first=$first" \
  ${options[@]+"${options[@]}"} DifferentialScenario
