#!/usr/bin/env bash
# Compares the time to the first record of kq-embedded and of Spring's embedded Kafka: from the call that starts one broker with
# one topic until Kafka's Java client has produced a record and read it back. Every sample is a new JVM with default options and
# the same class path; the products take turns, and the first round, which fills the page cache, does not count.
#
#   benchmarks/embedded.sh [ROUNDS]        default: 7. Needs `mvn -DskipTests -pl :kq-embedded -am package`.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
project=$root/benchmarks/embedded
rounds=${1:-7}

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

[[ $rounds =~ ^[1-9][0-9]*$ ]] || refuse "'$rounds' is not a number of rounds" "benchmarks/embedded.sh 7"
jars=("$root"/broker-node/embedded/target/kq-embedded-*[0-9].jar)
[[ -f ${jars[0]} ]] || refuse "kq-embedded is not built" "mvn -DskipTests -pl :kq-embedded -am package"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mvn -B -ntp -q -f "$project/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$work/classpath" </dev/null >&2
class_path=$work/classes:$project/src/main/resources:${jars[0]}:$(<"$work/classpath")
javac -proc:none -cp "$class_path" -d "$work/classes" "$project"/src/main/java/io/kq/benchmark/embedded/*.java

for ((round = 0; round <= rounds; round++)); do
  for product in kq spring; do
    java "-Djava.io.tmpdir=$work" -cp "$class_path" io.kq.benchmark.embedded.FirstRecord "$product" >"$work/out" 2>&1 ||
      { cat "$work/out" >&2 && exit 1; }
    if ((round > 0)); then grep '^sample ' "$work/out" >>"$work/samples"; fi
  done
done

echo "Time to the first record (ms), $rounds rounds, $(nproc) processors, load $(cut -d ' ' -f 1 /proc/loadavg 2>/dev/null)"
sort -k4,4n "$work/samples" | awk '
  function median(key) { return (ms[key, int((n[key] + 1) / 2)] + ms[key, int(n[key] / 2) + 1]) / 2 }
  function cell(key) { return sprintf("%.0f (%d-%d)", median(key), ms[key, 1], ms[key, n[key]]) }
  function row(broker) {
    printf "%-6s broker of a JVM   kq %-18s Spring %-18s %.2fx\n", broker, cell("kq " broker), cell("spring " broker),
      median("kq " broker) / median("spring " broker)
  }
  { key = $2 " " $3; ms[key, ++n[key]] = $4 }
  END { row("first"); row("second") }'
