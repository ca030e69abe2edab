#!/usr/bin/env bash
# Compares kq with a real Apache Kafka, which it fetches from Maven Central. Everything runs on loopback.
#
#   system-tests/migration.sh [security [FILE,...] | kerberos | guide]      (default: all)
#
#   security   For each file in src/test/resources/kafka, tries the same logins and requests on Kafka and on a node with
#              the translated file and the imported users and ACLs. Fails on any difference.
#   kerberos   Runs the same Kerberos logins on Kafka and on a node with the translated files. It needs Debian's krb5-kdc,
#              krb5-admin-server, krb5-user, libsasl2-modules-gssapi-mit and kcat.
#   guide      Replays the commands of docs/deploy/migration.md with three brokers, and moves Streams, a Connect sink, a queue
#              and a Sarama group. It needs Debian, from which it fetches Go and Sarama.
#
# Env: NO_BUILD=1 uses the last build.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

case ${1-} in
  security) classes=(KafkaSecurityScenario) ;;
  kerberos) classes=(KafkaKerberosScenario) ;;
  guide) classes=(MigrationGuideScenario) ;;
  '') classes=(KafkaSecurityScenario KafkaKerberosScenario MigrationGuideScenario) ;;
  *)
    printf 'error: unknown part %s\n  next: system-tests/migration.sh [security [FILE,...] | kerberos | guide]\n' "$1" >&2
    exit 2
    ;;
esac

[[ ${NO_BUILD-}${SKIP_BUILD-} ]] || mvn -B -q -Dfast -DskipTests -pl deploy,system-tests -am package
jars=$PWD/system-tests/target/kafka.classpath
if [[ ! $jars -nt examples/systems/pom.xml || ! $jars -nt system-tests/migration.sh ]]; then
  mvn -B -q -f examples/systems/pom.xml -Pmirror,streams,connect dependency:build-classpath -Dmdep.outputFile="$jars"
  touch "$jars"
fi
brokers=4.4.0
sarama=$PWD/system-tests/target/sarama
tools=$PWD/system-tests/target/kafka-tools-$brokers.classpath
if [[ ${1-} != security ]]; then system-tests/mirror.sh --fetch "$brokers"; fi
if [[ ${1:-kerberos} == kerberos && ! -s $tools ]]; then
  mvn -B -q -f system-tests/clients/pom.xml dependency:build-classpath -Dclient.group=org.apache.kafka \
    -Dclient.artifact=kafka-tools -Dclient.version="$brokers" -Dmdep.outputFile="$tools"
fi
if [[ ${1:-guide} == guide ]]; then system-tests/migration/build-sarama.sh "$sarama"; fi
exec .ci/junit "-Dkq.kafka.classpath=$jars" "-Dkq.kafka.files=${2-}" "-Dkq.sarama=$sarama/sarama_group" \
  "-Dkq.tools.classpath=$tools" \
  "-Dkq.brokers.classpath=$PWD/broker-node/features/mirror/target/kafka/$brokers.classpath" "${classes[@]}"
