#!/usr/bin/env bash
# Compares kq with Apache Kafka on this machine, three nodes each. docs/measurements/benchmarks.md describes the workloads and the method.
#
#   benchmarks/compare.sh [--build-only | --no-build] [--long] [OPTION]...
#
#   --build-only     build kq and its class archives and download Kafka, but do not measure
#   --no-build       use what --build-only has built. The archives fit only the JDK that it ran with.
#   --long           run all published suites, one after the other. That takes about six hours, and needs root and cgroup v1.
#   --rows PATTERN   only the workloads whose names match the regular expression, such as '^consume|commit'
#   --minutes N      the time that the run may take (default 60). Warm-ups get what the measured rounds leave; 0: no warm-up.
#   --warm-up-max N  the seconds that a product may take to become steady in a workload, even beyond --minutes (default 180)
#   --rounds N       measured rounds per workload and contender (default 5). A run with fewer stores nothing.
#   --seconds N      the length of a round (default 4)
#   --kq-client PATTERN   use kq's own client only in the workloads that match; 'none' matches none
#   --resume         skip the workloads that have valid stored samples
#   --jobs           kq alone, with only the queue workloads, and further ones of slow, scheduled and ordered jobs
#   --suite NAME     only this suite, without keeping memory full
#   --size N         the suite's size. --quick divides the default by 50.
#   --report         regenerate the tables and the chart from the stored samples, and say which are invalid, without measuring
#
# These options print their results and store nothing:
#
#   --quick          one round of one second, without warm-up and without keeping memory full. Later options override it.
#   --baseline DIR   compare with the kq distribution in DIR (0.3.0 or newer) instead of Kafka. Give both class archives, or neither.
#   --round-trip N   add N ms to every round trip between nodes, in all workloads
#   --kq-only        start no second cluster
#   --starved        only a failover of the controller, with all nodes at nice 19 beside busy CPUs. It needs root.
#   --profile DIR    write a flight recording of each kq node and workload to DIR
#   --set NAME=VALUE a further setting of kq's nodes, such as replication.catchup.rate=100MiB. It can be repeated.
#
# Nor does a run on existing clusters. It loads them fully. It creates and deletes only topics named kq-compare-RANDOM-N, and
# leaves groups and transactional ids of that form. It skips the rows that need control of the brokers or their CPU time.
# Of the suites it runs latency-curve and sustained, which needs a short log.retention.check.interval.ms or large disks.
#
#   --kq-bootstrap HOST:PORT,...      use this kq cluster instead of starting one
#   --kafka-bootstrap HOST:PORT,...   compare it with this Kafka cluster. Without it, kq runs alone.
#   --kq-config FILE, --kafka-config FILE   properties of Kafka's client, such as for TLS and SASL. kq's own client is then unused.
#
# Nor do these suites, which run on kq alone or beside --baseline:
#
#   Suite      Nodes  Measures                                                    Default size
#   catch-up   3      a restarted replica's rate, and latency meanwhile           5000000 missed records of 1 KiB
#   groups     3      commits of 100 groups, and the coordinator's failover       20000 commits per second
#   idle       1      restart time, idle CPU and memory; KQ_HEAP_OPTS applies     10000 partitions
#   overload   1      memory with a heap of 256 MiB under tenfold overload        2000000 records per producer, 25 GB in all
#   schemas    1      lookups by id, and the cost of id validation                100000 versions
#
# These suites and --jobs are published, each with its samples in benchmarks/results/compare-NAME.txt. They have their own
# defaults for --rounds, --seconds and --minutes, and store nothing with fewer rounds or seconds. A * needs root and cgroup v1.
#
#   Suite            Beside Kafka  Measures                                                    Rounds      Default size
#   sustained        yes           100-byte records, with a consumer and retention running     3 of 300 s
#   sustained-single yes           the same on one node with one replica                       3 of 300 s
#   latency-curve    yes           p99 at rising rates, and a plot                             3 of 40 s   96000 records/s
#   volumes *        yes           small requests beside bulk writes, and an uncached backlog  3 of 70 s
#   sick-disks *     yes           small requests while one volume hangs or is slow            3 of 40 s
#   scale-out *      no            synced writes to 3, 6 or 9 brokers                          3 of 60 s   3 brokers
#   reads            yes           a cached backlog                                            5 of 4 s
#   unchecked-reads  yes           the same with log.fetch.check.crcs=false                    5 of 4 s
#   burst            no            memory with the chart's defaults and 64 visible processors  5 bursts    128 producers
#
# Needs Linux, a JDK and Maven. Each finished workload replaces its samples in benchmarks/results/compare-java-VERSION.txt and
# updates README.md, docs/measurements/benchmarks.md and the chart with the valid rows. The nodes' logs are in benchmarks/jmh/target/compare-logs.
# Workloads with a delay between nodes also need root, ip, iptables and python3, and are skipped without them.
# Environment: KQ_JAVA_HOME selects the JDK of all processes, and TMPDIR the disk, which needs about 20 GB, or 30 GB with --long.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
driver=$root/benchmarks/jmh/target
kafka=$root/benchmarks/kafka

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

build=yes measure=yes long='' existing='' options=()
for argument; do
  case $argument in
    --no-build) build='' ;;
    --build-only) measure='' ;;
    --long) long=yes ;;
    --kq-bootstrap) existing=yes options+=("$argument") ;;
    *) options+=("$argument") ;;
  esac
done

[[ ! $long || ! $existing ]] || refuse "--long starts its own clusters" "use --suite sustained or --suite latency-curve"

if [[ $build ]]; then
  (cd "$root" && mvn -q -B -Dfast -DskipTests -pl benchmarks/jmh,deploy -am package)
  rm -rf "$kafka/target"
  mvn -q -B -f "$kafka/pom.xml" dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$kafka/target/lib"
fi

launchers=("$root"/deploy/target/kq-*/bin/kq)
distribution=${launchers[-1]%/bin/kq}
kafka_clients=("$kafka"/target/lib/kafka-clients-*.jar)
[[ -x ${launchers[-1]} && -f ${kafka_clients[0]} && -d $driver/lib ]] ||
  refuse "the comparison is not built" "run benchmarks/compare.sh --build-only"

kq_java_home=''
# shellcheck source=../deploy/src/main/dist/lib/find-java.sh
. "$root/deploy/src/main/dist/lib/find-java.sh"
kq_find_java jcmd || refuse "no JDK found" "install one or set KQ_JAVA_HOME"

# As the installation instructions say. Without them kq only starts more slowly, and the stored conditions tell.
if [[ $build ]]; then "$distribution/lib/make-archives" || true; fi
[[ $measure ]] || exit 0

if [[ $long ]]; then
  failed=()
  trap 'exit 130' INT # A JVM handles the signal, so bash would go on to the next suite.
  run() { "$root/benchmarks/compare.sh" --no-build "$@" "${options[@]}" || failed+=("'$*'"); }
  for suite in burst sick-disks volumes sustained sustained-single latency-curve reads unchecked-reads; do run --suite "$suite"; done
  for brokers in 3 6 9; do run --suite scale-out --size "$brokers"; done
  run --jobs
  ((${#failed[@]} == 0)) || refuse "these runs failed: ${failed[*]}" "see their output above, and repeat them with --long --resume"
  exit 0
fi

commit=$(git -C "$root" rev-parse --short=8 HEAD)
git -C "$root" diff --quiet HEAD -- '*/src/main/*' || commit+=" with changes"

# Packets are delayed only in a network namespace that ends with the run. It would have no route to existing clusters.
isolated=()
if [[ ! $existing ]] && type ip iptables python3 &> /dev/null && unshare --net true 2> /dev/null; then
  # shellcheck disable=SC2016 # The inner shell expands it.
  isolated=(unshare --net bash -c 'ip link set lo up && KQ_PRIVATE_NETWORK=$(readlink /proc/self/ns/net) exec "$@"' bash)
fi

# The producers of the overload suite buffer 1.25 GiB, and those of a burst 0.7 GiB.
heap=1g
case " ${options[*]} " in *' --suite overload '* | *' --suite burst '*) heap=3g ;; esac

exec "${isolated[@]}" "$kq_java_home/bin/java" "-Xms$heap" "-Xmx$heap" -XX:+UseG1GC -XX:+AlwaysPreTouch -XX:-UsePerfData --enable-native-access=ALL-UNNAMED \
  -Djava.io.tmpdir="${TMPDIR:-/tmp}" -cp "$driver/classes:${kafka_clients[0]}:$driver/lib/*" io.kq.benchmark.compare.Comparison \
  "$root" "$distribution" "$commit" "${options[@]}"
