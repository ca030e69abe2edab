#!/usr/bin/env bash
# Measures tiered storage on three nodes against SeaweedFS on loopback, in about 8 minutes. docs/measurements/benchmarks.md describes the
# figures. Results are printed and stored in benchmarks/results/tiered.txt.
#
#   benchmarks/tiered.sh [--no-build] [--quick] [--produce] [--tls]
#
#   --no-build   use what benchmarks/compare.sh --build-only has built
#   --quick      one small round of each without warm-up, in about 90 s. It stores nothing.
#   --produce    only the produce figures. It stores nothing.
#   --tls        only the produce figures, against MinIO over TLS, which enforces CRC-32C. They go to tiered-tls.txt.
#
# Needs Linux, a JDK, Maven and what broker-node/features/remote-s3/with-seaweedfs.sh or with-minio.sh needs. The nodes' logs are in benchmarks/jmh/target/compare-logs.
# Environment: KQ_JAVA_HOME selects the JDK of all processes, and TMPDIR the disk, which needs about 15 GB.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
driver=$root/benchmarks/jmh/target

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit "${3:-1}"
}

build=yes server=seaweedfs options=()
for argument; do
  case $argument in
    --no-build) build='' ;;
    --quick | --produce) options+=("$argument") ;;
    --tls) server=minio options+=("$argument") ;;
    *) refuse "Unknown option $argument." "see the top of benchmarks/tiered.sh" 2 ;;
  esac
done
[[ -z $build ]] || "$root/benchmarks/compare.sh" --build-only

launchers=("$root"/deploy/target/kq-*/bin/kq)
kafka_clients=("$root"/benchmarks/kafka/target/lib/kafka-clients-*.jar)
[[ -x ${launchers[-1]} && -f ${kafka_clients[0]} && -d $driver/lib ]] ||
  refuse "the benchmark is not built" "run benchmarks/compare.sh --build-only"

kq_java_home=''
# shellcheck source=../deploy/src/main/dist/lib/find-java.sh
. "$root/deploy/src/main/dist/lib/find-java.sh"
kq_find_java jcmd || refuse "no JDK found" "install one or set KQ_JAVA_HOME"

commit=$(git -C "$root" rev-parse --short=8 HEAD)
git -C "$root" diff --quiet HEAD -- '*/src/main/*' || commit+=" with changes"

exec "$root/broker-node/features/remote-s3/with-$server.sh" \
  "$kq_java_home/bin/java" -Xms1g -Xmx1g -XX:+UseG1GC -XX:+AlwaysPreTouch -XX:-UsePerfData --enable-native-access=ALL-UNNAMED \
  -Djava.io.tmpdir="${TMPDIR:-/tmp}" -cp "$driver/classes:${kafka_clients[0]}:$driver/lib/*" io.kq.benchmark.tiered.TieredBenchmark \
  "$root" "${launchers[-1]%/bin/kq}" "$commit" "${options[@]}"
