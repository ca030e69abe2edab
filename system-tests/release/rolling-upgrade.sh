#!/usr/bin/env bash
# Upgrades three nodes on loopback from a release to this checkout, under load, and checks the history
# (RollingUpgradeScenario). From 0.1.0 it also lets the release's client read transactions (ReleasedClientScenario).
# From 0.3.0 a queue on a tiered topic takes part. Needs no root; for the environment see common.sh.
#
#   system-tests/release/rolling-upgrade.sh VERSION [CLIENT...]
#
# The clients are grpc, kafka-eager, kafka-cooperative and kafka-consumer (KIP-848). They run at the same time. The default
# is grpc, and from 0.2.0, which has the Kafka protocol, also kafka-cooperative and kafka-consumer.
set -euo pipefail
# shellcheck source=system-tests/release/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"
choose_release "${1-}"
clients=("${@:2}")
if [[ $1 == 0.1.0 ]]; then
  [[ ${clients[*]-} != *kafka* ]] || refuse "0.1.0 has no Kafka protocol" "name no client: Kafka's joins after the upgrade"
  ((${#clients[@]} > 0)) || clients=(grpc)
  scenarios=(RollingUpgradeScenario ReleasedClientScenario)
else
  ((${#clients[@]} > 0)) || clients=(grpc kafka-cooperative kafka-consumer)
  scenarios=(RollingUpgradeScenario)
fi
home=$(release_home)
exec "$root/.ci/junit" "-Dkq.release.version=$1" "-Dkq.release.home=$home" \
  "-Dkq.clients=$(IFS=, && echo "${clients[*]}")" "${scenarios[@]}"
