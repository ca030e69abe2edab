#!/usr/bin/env bash
# Runs one of the examples with the client as the distribution of this checkout has it. Compiles the examples if necessary.
#
#   examples/run.sh KafkaLines HOST:PORT TOPIC < FILE
#   examples/run.sh TrucksGps [HOST:PORT [TRUCKS [POSITIONS]]]
#   examples/run.sh JobQueue [HOST:PORT]
#   examples/run.sh AtMostOnce|AtLeastOnce|EffectivelyOnce HOST:PORT TOPIC GROUP [IDLE_SECONDS]
#
# The class path is the one of kq's commands (lib/cli.classpath). All of lib/ would be too much: a node's logging is in
# it beside the silent one of clients, and SLF4J warns of two.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit "${3:-1}"
}

sources=$root/examples/src/main/java/io/kq/examples
examples=$(cd "$sources" && grep -l 'void main' [A-Z]*.java)
examples=${examples//.java/}
[[ $# -gt 0 ]] || refuse "no example was named" "one of: ${examples//$'\n'/ }" 2
grep -qxF -- "$1" <<<"$examples" || refuse "there is no example '$1'" "one of: ${examples//$'\n'/ }" 2

classes=$root/examples/target/classes
home=
for built in "$root"/deploy/target/kq-*/; do
  if [[ -f ${built}lib/cli.classpath ]]; then home=${built%/}; fi
done
[[ -n $home ]] || refuse "kq is not built" "./kq dev"

# shellcheck source=../deploy/src/main/dist/lib/find-java.sh
. "$home/lib/find-java.sh"
kq_find_java || refuse "the examples need Java $KQ_JAVA_MIN or newer; found ${kq_found:-none}" "set KQ_JAVA_HOME"
class_path=$(<"$home/lib/cli.classpath")
kafka_clients=("$home"/lib/kafka-clients-*.jar)
class_path=${class_path//@lib@/$home/lib}:${kafka_clients[0]}
# Only this example needs a library that the distribution lacks.
if [[ $1 == EffectivelyOnce && ! -d $root/examples/target/lib ]]; then
  echo "building the examples with SQLite's driver ..." >&2
  (cd "$root" && JAVA_HOME=$kq_java_home mvn -B -q -Dmaven.test.skip -Dfast -pl examples -am package) </dev/null >&2 ||
    refuse "the examples could not be built" "mvn -Dmaven.test.skip -Dfast -pl examples -am package"
elif [[ ! $classes/io/kq/examples/$1.class -nt $sources/$1.java ]]; then
  mkdir -p "$classes"
  "$kq_java_home/bin/javac" --release 25 -encoding UTF-8 -proc:none -cp "$class_path" -d "$classes" "$sources"/*.java >&2 ||
    refuse "the examples could not be compiled" "correct the errors above, or set KQ_JAVA_HOME to a JDK"
fi
options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC) # as kq's own commands: it takes seconds
options+=("@$home/lib/jvm/java-24" "@$home/lib/jvm/cli-consume") # those with which the archive was linked
if [[ -f $home/lib/cli.jsa ]]; then options+=("-XX:SharedArchiveFile=$home/lib/cli.jsa" -Xlog:disable); fi # its jars come first
exec "$kq_java_home/bin/java" "${options[@]}" -cp "$class_path:$classes:$root/examples/target/lib/*" "io.kq.examples.$1" "${@:2}"
