#!/usr/bin/env bash
# Builds the distribution and the Maven artifacts from a fresh clone, deletes the clone, and uses them as an outsider would:
# the programs of docs/develop/java-client.md run against a node from the archive, with each client artifact, and the projects beside
# this script pass their tests under the BOMs of Spring Boot, Quarkus and Google Cloud.
#
#   system-tests/artifacts/check.sh DIRECTORY [GIT_URL]     default: this checkout's last commit
#   system-tests/artifacts/check.sh --built DIRECTORY       only the checks, on what an earlier run has built there
#
# DIRECTORY gets the archive, the Maven repository (repository/) and the logs. Nothing is installed in your local Maven
# repository: the projects have their own, in $XDG_CACHE_HOME/kq. Exit code 0: all passed, 1: a check failed, 2: not checked.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
local_repository=${XDG_CACHE_HOME:-$HOME/.cache}/kq/artifacts-repository
jvm=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)
exec </dev/null

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

build() { # build GIT_URL
  [[ -z $(ls -A "$out") ]] || refuse "$out is not empty" "name a new directory, or pass --built to repeat the checks"
  git clone --quiet "$1" "$out/clone" || refuse "$1 cannot be cloned" "pass a git URL, such as file://$root"
  mkdir "$out/logs"
  echo "building $(git -C "$out/clone" log -1 --format='%h %s')"
  (cd "$out/clone" && umask 022 &&
    mvn -B -ntp -Prelease -Dmaven.test.skip -Dmaven.install.skip "-DaltDeploymentRepository=kq::file://$out/repository" \
      -pl deploy,:kq-client-shaded,:kq-client-schemas,:kq-embedded -am deploy) >"$out/logs/build.log" 2>&1 ||
    refuse "the clone does not build" "read $out/logs/build.log"
  cp "$out"/clone/deploy/target/kq-*.tar.gz{,.sha256} "$out"
  cp -R "$out/clone/system-tests/artifacts" "$out/projects"
  cp "$out"/clone/docs/develop/{java-client,embedded}.md "$out/projects"
  rm -rf "$out/clone"
}

failed=0
check() { # check TEXT NAME COMMAND...: the output goes to logs/NAME.log
  local status
  # Not as a condition, where a failing command would not end the function.
  set +e
  (
    set -e
    "${@:3}"
  ) >"$out/logs/$2.log" 2>&1
  status=$?
  set -e
  if ((status == 0)) && ! grep -q KQ_BUG "$out/logs/$2.log"; then
    echo "ok   $1"
  else
    echo "FAIL $1: see $out/logs/$2.log"
    failed=1
  fi
}

maven() { # maven PROJECT ARGUMENT...
  MAVEN_OPTS="${jvm[*]} ${MAVEN_OPTS-}" mvn -B -ntp -f "$out/projects/$1/pom.xml" "-Dmaven.repo.local=$local_repository" \
    "-Dkq.repository=file://$out/repository" "-Dkq.version=$version" "${@:2}"
}

extract_programs() { # extract_programs DOCUMENT DIRECTORY: each Java block whose first line names its file
  mkdir -p "$2"
  awk -v to="$2" '/^\/\/ [A-Za-z]+\.java$/ { file = to "/" $2 } /^```/ { file = "" } file { print > file }' "$1"
}

unpack() {
  cd "$out"
  sha256sum -c "kq-$version.tar.gz.sha256"
  tar -xzf "kq-$version.tar.gz"
}

has_sources_and_javadoc() {
  local entry artifact type
  for entry in kq-protocol:protocol/TopicPartition kq-client:client/KqProducer kq-client-shaded:client/KqProducer \
    kq-client-schemas:serde/Serdes kq-embedded:embedded/EmbeddedKq; do
    artifact=${entry%:*} type=io/kq/${entry#*:}
    echo "$artifact"
    jar -tf "$out/repository/io/kq/$artifact/$version/$artifact-$version-sources.jar" | grep -x "$type.java"
    jar -tf "$out/repository/io/kq/$artifact/$version/$artifact-$version-javadoc.jar" | grep -x "$type.html"
  done
}

start_node() { # start_node DIRECTORY: sets address. The node stops with the subshell of the check.
  printf '%s\n' node.id=0 "data.dirs=$1/data" {listeners,node.listener,metadata.listener,admin.listener}=127.0.0.1:0 >"$1/kq.properties"
  KQ_LOG_DIR=$1/logs "$out/kq-$version/bin/kq" server start --config "$1/kq.properties" >"$1/ready" &
  node=$!
  trap 'kill "$node" && wait "$node" || true' EXIT
  local deadline=$((SECONDS + 300))
  until [[ -s $1/ready ]]; do
    kill -0 "$node"
    ((SECONDS < deadline))
    sleep 0.2
  done
  address=$(sed 's/.*client=//' "$1/ready")
}

run_examples() { # run_examples ARTIFACT: every program that the document runs must print what it shows
  local work=$out/examples-$1 document=$out/projects/java-client.md class_path programs program
  rm -rf "$work"
  extract_programs "$document" "$work"
  (($(grep -c '^```java' "$document") == $(find "$work" -name '*.java' | wc -l))) || { echo "a Java block has no file name" && false; }
  maven plain "-Dkq.client=$1" dependency:build-classpath "-Dmdep.outputFile=$work/classpath"
  class_path=$(<"$work/classpath")
  javac "${jvm[@]/#/-J}" -cp "$class_path" -d "$work/classes" "$work"/*.java
  start_node "$work"
  programs=$(sed -n 's/^\$ java .* \([A-Za-z]*\)\.java .*/\1/p' "$document")
  [[ $programs ]]
  for program in $programs; do
    echo "$program"
    timeout 300 java "${jvm[@]}" -cp "$work/classes:$class_path" "$program" "$address" >"$work/$program.out"
    awk -v file=" $program.java " '/^(\$|```)/ { shown = /^\$ java/ && index($0, file); next } shown && $0 != "..."' "$document" |
      diff - "$work/$program.out"
  done
}

run_project() { # run_project NAME
  rm -rf "$out/projects/$1/target"
  maven "$1" test
}

if [[ ${1-} == --built && $# == 2 ]]; then
  out=$(cd "$2" && pwd -P) || refuse "$2 does not exist" "run without --built"
elif [[ $# == [12] && $1 != -* ]]; then
  mkdir -p "$1"
  out=$(cd "$1" && pwd -P)
  build "${2:-file://$root}"
else
  refuse "wrong arguments" "system-tests/artifacts/check.sh DIRECTORY [GIT_URL], or --built DIRECTORY"
fi
archives=("$out"/kq-*.tar.gz)
[[ -f ${archives[0]} ]] || refuse "$out has no archive" "run without --built, in a new directory"
version=$(basename "${archives[0]}" .tar.gz)
version=${version#kq-}
# Maven would not fetch a version again that it has from an earlier run.
rm -rf "$local_repository/io/kq"
extract_programs "$out/projects/embedded.md" "$out/projects/quarkus/src/test/java"

check "the archive matches its checksum and unpacks" archive unpack
check "the libraries have sources and Javadoc" sources has_sources_and_javadoc
for artifact in kq-client kq-client-shaded; do
  check "the programs of docs/develop/java-client.md run with $artifact" "$artifact" run_examples "$artifact"
done
for project in spring-boot quarkus google-cloud; do
  check "kq-client-shaded and kq-embedded work in the project $project" "$project" run_project "$project"
done
exit "$failed"
