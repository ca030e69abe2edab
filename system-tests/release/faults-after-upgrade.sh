#!/usr/bin/env bash
# The fault run on a cluster that was created by a release and then upgraded, so it keeps that release's defaults.
# For the environment see common.sh and ../fault-run.sh.
#
#   system-tests/release/faults-after-upgrade.sh VERSION [OPTION...]      the options are those of fault-run.sh
set -euo pipefail
# shellcheck source=system-tests/release/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"
choose_release "${1-}"
home=$(release_home)
exec "$root/system-tests/fault-run.sh" --schedule=upgraded "--distribution=$home" "${@:2}"
