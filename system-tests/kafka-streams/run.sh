#!/usr/bin/env bash
# Runs the classes of Kafka's Streams integration tests that set group.protocol, unmodified, each against a cluster of its own.
# It skips their cases with the classic protocol, and the tests in exclusions.txt.
#
#   system-tests/kafka-streams/run.sh [CLASS...]
#
# Env: NO_BUILD=1 uses what is built, JOBS is the number of classes at once (default 4). The tests mostly wait.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=../faults/workload.sh
source "$here/../faults/workload.sh"
build

package=org.apache.kafka.streams.integration
work=$PWD/target/kafka-streams
mkdir -p "$work"
[[ $work/classpath -nt $here/pom.xml ]] ||
  mvn -B -ntp -q -f "$here/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$work/classpath"
rm -rf "$work/classes" "$work/tests"
mkdir -p "$work/classes/META-INF/services" "$work/tests"
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$(< "$work/classpath")" -d "$work/classes" "$here"/*.java
echo StreamsProtocolOnly > "$work/classes/META-INF/services/org.junit.jupiter.api.extension.Extension"

(cd "$work/tests" && jar xf "$(tr : '\n' < "$work/classpath" | grep kafka-streams-integration-tests)")
candidates=$(grep -lF group.protocol "$work/tests/${package//.//}"/*Test.class | sed 's,.*/,,; s/\.class$//')
excluded=$(sed -n 's/^  *//p' "$here/exclusions.txt")
for test in $excluded; do
  if ! grep -qxF "${test%#*}" <<< "$candidates" || ! grep -qF "${test#*#}" "$work/tests/${package//.//}/${test%#*}.class"; then
    refuse "exclusions.txt lists $test, which is no test that sets group.protocol" "remove it"
  fi
done
if (($# > 0)); then classes=$(printf '%s\n' "$@"); else classes=$(grep -vxF "$excluded" <<< "$candidates"); fi

run_class() { # run_class CLASS: keeps the files of a failed class
  local directory=$work/$1 setting='' brokers=1 began=$SECONDS
  # Each of its many cases starts one instance, which would wait for others.
  [[ $1 != IQv2StoreIntegrationTest ]] || setting=group.streams.initial.rebalance.delay.ms=0
  # Only this class replicates its topics.
  [[ $1 != RocksDBMetricsIntegrationTest ]] || brokers=3
  rm -rf "$directory" && mkdir -p "$directory/tmp" && cd "$directory" || return 1
  if KQ_JVM_OPTS=-XX:TieredStopAtLevel=1 java -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -enableassertions \
    "-Djava.io.tmpdir=$directory/tmp" "-Dkq.command=$home/bin/kq" "-Dkq.setting=$setting" "-Dkq.brokers=$brokers" \
    "-Dkq.excluded=$excluded" -Dlog4j2.level=WARN \
    -Djunit.jupiter.extensions.autodetection.enabled=true -cp "$work/classes:$(< "$work/classpath")" \
    org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors "--select-class=$package.$1" > test.log 2>&1 &&
    grep -q ' [1-9][0-9]* tests successful' test.log && ! grep -q KQ_BUG node-*/node.log; then
    echo "passed $1: $(grep -o '[0-9]* tests successful' test.log) in $((SECONDS - began)) s"
    rm -rf "$directory"
  else
    echo "FAILED $1: see $directory"
    return 1
  fi
}
export -f run_class
export work home package excluded
# shellcheck disable=SC2016 # The inner shell expands it.
xargs -n 1 -P "${JOBS:-4}" bash -c 'run_class "$1"' bash <<< "$classes"
