#!/usr/bin/env bash
# The routine operations of fault-run.sh, under the gRPC workload alone and with min.insync.replicas 2 and 1. Needs no root.
#
#   system-tests/operations.sh [--seed=N]
set -euo pipefail
for features in short-timeouts short-timeouts,min-isr-1; do
  for schedule in rollbacks maintenance; do
    "$(dirname "${BASH_SOURCE[0]}")/fault-run.sh" "--schedule=$schedule" "--features=$features" "$@"
    export NO_BUILD=1
  done
done
