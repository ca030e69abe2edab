#!/usr/bin/env bash
# Mixes routine operations with kills on three nodes under load, on loopback and without root (MixedOperationsScenario).
# Each schedule must heal and pass the history check. Any 20 consecutive seeds cover every operation with
# min.insync.replicas 1 and 2. A schedule that fails keeps its directory.
#
#   system-tests/operations.sh [SCHEDULES [FIRST_SEED [OPERATION,...]]]      (default: 20, a new seed, chosen by the seed)
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
schedules=${1:-20} seed=${2:-$RANDOM}
printf '%s schedules from seed %s\n' "$schedules" "$seed"
exec mvn -B -ntp -Dfast -pl system-tests -am -Dtest=none -Dit.test=MixedOperationsScenario \
  -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false \
  "-Dkq.seeds=$schedules" "-Dkq.seed=$seed" "-Dkq.operations=${3-}" verify
