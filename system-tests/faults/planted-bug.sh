#!/usr/bin/env bash
# Shows that the fault run's rules L1 and L2 can fail. It builds a copy of the distribution in which a partition never becomes
# readable after a change of its leader, which health does not notice, and requires a fault run to report both rules.
#
#   system-tests/faults/planted-bug.sh        NO_BUILD=1 uses what is built
#
# Exits with 0 if both are reported, 1 if not, or 2 if it cannot run.
set -uo pipefail
# shellcheck source=workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/workload.sh"

original=$root/broker-node/data/src/main/java/io/kq/broker/partition/PartitionLeader.java
mutation='s/core\.isReadable(next)/& \&\& leaderEpoch == 0/'

build
work=$(mktemp -d "${TMPDIR:-/tmp}/kq-planted-bug.XXXXXX") || exit 2
trap 'rm -rf "$work"' EXIT
mutant=$work/${original##*/}
sed "$mutation" "$original" > "$mutant" || exit 2
! cmp -s "$original" "$mutant" || refuse "the mutation no longer applies to $original" "adapt it in $0"
cp -R "$home" "$work/kq" || exit 2
"${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}javac" -proc:none -cp "$(< target/test.classpath)" -d "$work/kq/lib/planted" "$mutant" || exit 2
echo "@lib@/planted:$(< "$home/lib/server.classpath")" > "$work/kq/lib/server.classpath"

NO_BUILD=1 TMPDIR=$work ./fault-run.sh --seed=1 --features= --operations=pause "--distribution=$work/kq" | tee "$work/output"
status=0
for rule in L1 L2; do
  if grep -q "^broken  $rule " "$work/output"; then echo "ok $rule finds the bug"; else echo "FAIL $rule misses the bug" && status=1; fi
done
exit "$status"
