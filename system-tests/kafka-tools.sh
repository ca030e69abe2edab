#!/usr/bin/env bash
# Runs the same lines through Kafka's tools, which it fetches, and through those that kq has under their names.
#
#   system-tests/kafka-tools.sh
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

version=$(sed -n 's,.*<kafka.version>\(.*\)</.*,\1,p' pom.xml)
class_path=$PWD/system-tests/target/kafka-tools-$version.classpath

[[ ${NO_BUILD-}${SKIP_BUILD-} ]] || mvn -B -q -Dfast -DskipTests -pl deploy,system-tests -am package
[[ -s $class_path ]] || mvn -B -q -f system-tests/clients/pom.xml dependency:build-classpath -Dclient.group=org.apache.kafka \
  -Dclient.artifact=kafka-tools -Dclient.version="$version" -Dmdep.outputFile="$class_path"
.ci/junit "-Dkq.kafka.classpath=$class_path" KafkaToolsScenario
