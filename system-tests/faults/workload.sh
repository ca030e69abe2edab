# shellcheck shell=bash
# Sourced by the scripts of the fault tests: builds kq, and fetches other versions of Kafka's client.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
jars=$root/system-tests/target/kafka

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

build() { # also changes the directory
  if [[ -z ${NO_BUILD:-} ]]; then
    mvn -B -ntp -q -f "$root/pom.xml" -Dfast -DskipTests -pl deploy,system-tests -am package >&2 || refuse "the build failed" "see above"
  fi
  cd "$root/system-tests" || exit 2 # the harness finds the distribution from here
  home=$(find "$root/deploy/target" -maxdepth 1 -type d -name 'kq-*' | sort | tail -n 1)
  [[ -f $home/lib/cli.classpath ]] || refuse "the distribution is not built" "run without NO_BUILD"
}

fetch() { # fetch VERSION: of kafka-clients, into $jars
  [[ -f $jars/kafka-clients-$1.jar ]] || mvn -B -ntp -q -N -f "$root/pom.xml" dependency:copy "-DoutputDirectory=$jars" \
    "-Dartifact=org.apache.kafka:kafka-clients:$1" >&2 || refuse "Maven could not fetch kafka-clients $1" "see its output above"
}
