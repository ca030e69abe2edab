#!/usr/bin/env bash
# The operator run: the manual's procedures in a seeded order, on two clusters with running clients. See operator-run.md.
#
#   system-tests/operator-run.sh [OPTION...]         one seed
#   system-tests/operator-run.sh pairs [OPTION...]   consecutive seeds, until each ordered pair of actions has occurred
#
# Options: --seed=N (default: a new one), --steps=N (of each seed; default: each action once), --actions=A,B (exactly these),
# --nodes=1|3 (of each cluster), --distribution=ABSOLUTE_DIRECTORY (of the nodes and commands), --release=VERSION (builds that),
# --passed=ABSOLUTE_FILE (remembers the pairs that have passed, so that `pairs` can continue).
# Env: NO_BUILD=1 uses what is built.
# Exits with 0, 1 if a rule is violated or a procedure fails, or 2 if it cannot run.
set -uo pipefail
# shellcheck source=faults/workload.sh
source "$(dirname "${BASH_SOURCE[0]}")/faults/workload.sh"

arguments=("--seed=$((RANDOM * 10000 + RANDOM))")
for argument; do
  if [[ $argument == --release=* ]]; then
    # shellcheck source=release/common.sh
    source "$root/system-tests/release/common.sh"
    choose_release "${argument#*=}"
    argument=--distribution=$(release_home) || exit 2
  fi
  arguments+=("$argument")
done

build
# Nodes start many times in a run, and a class archive makes each start cheaper.
[[ -n ${NO_BUILD:-} || $home/lib/server.jsa -nt $home.built ]] || "$home/lib/make-archives"
exec "${KQ_JAVA_HOME:+$KQ_JAVA_HOME/bin/}java" -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m \
  --enable-native-access=ALL-UNNAMED "-Djava.io.tmpdir=${TMPDIR:-/tmp}" -cp "target/classes:target/test-classes:$(< target/test.classpath)" \
  io.kq.system.operator.OperatorRunMain "${arguments[@]}"
