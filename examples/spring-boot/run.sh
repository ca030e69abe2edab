#!/usr/bin/env bash
# Runs this project's tests against the kq-embedded of this checkout, under Spring Boot 3.5 and 4.
#
#   examples/spring-boot/run.sh [boot-3 | boot-4]...        default: both. Needs `mvn -DskipTests -pl :kq-embedded -am package`.
#
# Nothing is installed in your local Maven repository: the project has its own, in $XDG_CACHE_HOME/kq.
# Exit code 0: all passed, 1: a check failed, 2: not checked.
set -euo pipefail
project=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$project/../.." && pwd -P)
repository=${XDG_CACHE_HOME:-$HOME/.cache}/kq/spring-boot-repository
jvm="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
exec </dev/null

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

install_artifact() { # install_artifact NAME EXTENSION FILE
  mkdir -p "$repository/io/kq/$1/$version"
  # Maven ignores a symbolic link in its repository. `install` also replaces one, where `cp` would follow it.
  install -m 644 "$3" "$repository/io/kq/$1/$version/$1-$version.$2"
}

problem_under() { # problem_under PROFILE LOG: prints nothing if all is well
  local temporary=$project/target/tmp-$1
  rm -rf "$temporary"
  mkdir -p "$temporary"
  if ! MAVEN_OPTS="$jvm ${MAVEN_OPTS-}" mvn -B -ntp -f "$project/pom.xml" "-P$1" "-Dmaven.repo.local=$repository" \
    "-Dkq.version=$version" "-DargLine=$jvm '-Djava.io.tmpdir=$temporary'" test >"$2" 2>&1; then
    echo "the tests failed"
  elif grep -q KQ_BUG "$2"; then
    echo "a node reported a bug"
  elif grep -q 'Surefire is going to kill' "$2"; then
    echo "the JVM did not exit by itself"
  elif compgen -G "$temporary/kq-embedded*" >/dev/null; then
    echo "a cluster was not closed"
  elif grep -q 'could not be established' "$2"; then
    echo "a Kafka client outlived its cluster"
  fi
}

(($# > 0)) || set -- boot-3 boot-4
for profile in "$@"; do
  [[ $profile == boot-[34] ]] || refuse "'$profile' is not a profile" "examples/spring-boot/run.sh [boot-3 | boot-4]"
done
jars=("$root"/broker-node/embedded/target/kq-embedded-*[0-9].jar)
[[ -f ${jars[0]} ]] || refuse "kq-embedded is not built" "mvn -DskipTests -pl :kq-embedded -am package"
version=$(basename "${jars[0]}" .jar)
version=${version#kq-embedded-}
install_artifact kq-parent pom "$root/pom.xml"
install_artifact kq-embedded pom "$root/broker-node/embedded/pom.xml"
install_artifact kq-embedded jar "${jars[0]}"

failed=0
for profile in "$@"; do
  log=$project/target/$profile.log
  problem=$(problem_under "$profile" "$log")
  if [[ $problem ]]; then
    echo "FAIL $profile: $problem; see $log"
    failed=1
  else
    echo "ok   $profile: $(grep -o 'Tests run: .*' "$log" | tail -n 1)"
  fi
done
exit "$failed"
