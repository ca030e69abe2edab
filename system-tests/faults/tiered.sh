#!/usr/bin/env bash
# Tiered storage under faults. Four nodes on loopback use SeaweedFS, while leaders are killed, the store hangs and a replica is added.
# The history is checked, and the bucket must have no orphan. Then all disks are destroyed, and the cluster that is restored from the
# bucket is compared with the lost one. Needs no root, but what remote-s3/with-seaweedfs.sh needs.
#
#   system-tests/faults/tiered.sh
#
# Env: KEEP=1 keeps the work directory of a good run, NO_BUILD=1 uses what is built.
# Exits with 0, 1 if a check fails, or 2 if it cannot run.
set -uo pipefail
# shellcheck source=workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/workload.sh"

(($# == 0)) || refuse "it takes no arguments" "system-tests/faults/tiered.sh"
build
work=$(mktemp -d "$PWD/target/tiered.XXXXXX") || exit 2
if ! "$root/remote-s3/with-seaweedfs.sh" "${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}java" -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
  -cp "target/classes:target/test-classes:$(< target/test.classpath)" io.kq.system.faults.tiered.TieredFaultsMain "$work"; then
  printf 'The logs and the history are in %s\n' "$work" >&2
  exit 1
fi
[[ -n ${KEEP:-} ]] || rm -r "$work"
