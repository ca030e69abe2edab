#!/usr/bin/env bash
# Upgrades three nodes on loopback from the release to this checkout, under load, and checks the history
# (RollingUpgradeScenario). Also lets the release's client read transactions (ReleasedClientScenario).
# Needs no root; for the environment see common.sh.
#
#   system-tests/release/rolling-upgrade.sh
set -euo pipefail
# shellcheck source=system-tests/release/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"
home=$(release_home)
cd "$root"
exec mvn -B -ntp -Dfast -pl system-tests -am -Dtest=none -Dit.test=RollingUpgradeScenario,ReleasedClientScenario \
  -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "-Dkq.release.home=$home" verify
