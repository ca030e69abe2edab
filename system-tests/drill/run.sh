#!/usr/bin/env bash
# The restore drill: three nodes back up to SeaweedFS on loopback, under exactly-once Kafka Streams, Kafka Connect and a queue.
# All disks are destroyed at a seeded moment. After the restore, the applications must arrive at the right results.
#
#   system-tests/drill/run.sh [--tiers-only] [SEED...]      (default: a new seed)
#
#   --tiers-only   tier the applications' topics instead of backing up the cluster. The checks must then fail.
#
# Needs what broker-node/features/remote-s3/with-seaweedfs.sh needs. Env: NO_BUILD=1 uses what is built, KEEP=1 keeps the files of good runs.
# Exits with 0, 1 if a check fails, or 2 if it cannot run.
set -uo pipefail
# shellcheck source=../faults/workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/../faults/workload.sh"

tiers_only=false
[[ ${1:-} != --tiers-only ]] || { tiers_only=true && shift; }
(($# > 0)) || set -- $((RANDOM * 32768 + RANDOM))
for seed; do
  [[ $seed =~ ^(0|[1-9][0-9]{0,17})$ ]] || refuse "the seed '$seed' is not a number of up to 18 digits" "see the top of $0"
done

build
jdk=${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/} out=$PWD/target/drill libraries=$root/examples/systems/pom.xml
mkdir -p "$out" || exit 2
if [[ ! $out/jars -nt $libraries ]]; then
  mvn -B -q -f "$libraries" -Pstreams,connect dependency:build-classpath "-Dmdep.outputFile=$out/jars" >&2 ||
    refuse "Maven could not fetch Streams and Connect" "see its output above"
  touch "$out/jars"
fi
if [[ ! $out/Shop.class -nt drill/Shop.java ]]; then
  "${jdk}javac" -J-XX:TieredStopAtLevel=1 -proc:none -cp "$(< "$out/jars")" -d "$out" drill/Shop.java || exit 2
fi

status=0
for seed; do
  work=$(mktemp -d "${TMPDIR:-/tmp}/kq-drill.XXXXXX") || exit 2
  began=$SECONDS
  if "$root/broker-node/features/remote-s3/with-seaweedfs.sh" "${jdk}java" -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m \
    -cp "target/classes:target/test-classes:$(< target/test.classpath)" "-Dkq.run.directory=$work" \
    "-Dkq.drill.classpath=$out:$(< "$out/jars")" io.kq.system.operations.RestoreDrillMain "$seed" "$tiers_only"; then
    echo "seed $seed: passed in $((SECONDS - began)) s"
    [[ -n ${KEEP:-} ]] || rm -rf "$work"
  else
    echo "seed $seed: FAILED after $((SECONDS - began)) s; kept $work"
    status=1
  fi
done
exit "$status"
