#!/usr/bin/env bash
# Mirrors real Apache Kafka brokers, which it fetches from Maven Central. Everything runs on loopback.
# Without a VERSION, it then mirrors kq: with restarts, with a lost broker, over a faulty link, and with a backlog above the heap.
#
#   system-tests/mirror.sh [--fetch] [VERSION...]      (default: 2.7.2 3.9.1 4.4.0; --fetch only downloads)
#
# Env: NO_BUILD=1 uses the last build.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

only_fetch=
if [[ ${1-} == --fetch ]]; then only_fetch=1 && shift; fi
named=$#
((named > 0)) || set -- 2.7.2 3.9.1 4.4.0
jars=$PWD/broker-node/features/mirror/target/kafka
mkdir -p "$jars"

for version; do
  if [[ ! $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]]; then
    printf 'error: %s is not a version of Kafka\n  next: system-tests/mirror.sh 4.4.0\n' "$version" >&2
    exit 2
  fi
  [[ -s $jars/$version.classpath ]] && continue
  cat >"$jars/pom.xml" <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kq</groupId><artifactId>kafka-source</artifactId><version>0</version>
  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>$version</version></dependency>
  </dependencies>
</project>
POM
  mvn -B -q -f "$jars/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
    -Dmdep.outputFile="$jars/$version.classpath"
done
[[ $only_fetch ]] && exit

[[ ${NO_BUILD-}${SKIP_BUILD-} ]] || mvn -B -q -Dfast -DskipTests -pl deploy,system-tests -am package
.ci/junit "-Dkq.kafka.jars=$jars" "-Dkq.kafka.versions=$*" KafkaSourceScenario
if ((named == 0)); then
  .ci/junit MirrorClusterScenario FaultyLinkScenario
  .ci/junit MirrorBacklogScenario
fi
