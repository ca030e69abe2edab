#!/bin/sh
# Runs the replication simulation on new seeds with every focus, and lists all that fail.
# usage: broker-node/data/simulate.sh [SEEDS [FIRST [FOCUS]]]   100000 seeds, from a random one
#        broker-node/data/simulate.sh replay SEED [FOCUS]       prints the last events of one seed
# FOCUS is a list of faults with commas, such as RESTORED_VOLUME,TRIM,KILL.
set -eu
cd "$(dirname "$0")/../.."
if [ "${1:-}" = replay ]; then
    tests='ReplicationSimulationTest#holdsItsInvariantsThroughAnySchedule'
    options="-Dkq.replication.seed=${2:?replay needs a seed}"
else
    tests=FreshSeeds
    options="-Dkq.replication.seeds=${1:-100000}${2:+ -Dkq.replication.first=$2}"
fi
exec mvn -q -B -ntp -Dfast -pl broker-node/data -am \
    -Dtest="$tests" -Dsurefire.failIfNoSpecifiedTests=false \
    -Dtest.jvm.options="$options${3:+ -Dkq.replication.focus=$3}" test
