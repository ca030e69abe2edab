#!/usr/bin/env bash
# Runs the distribution's batch files and a Windows JDK under Wine (WindowsSuite), in a network namespace of its own.
#
#   system-tests/windows/run.sh [--no-build] [TEST_METHOD]...
#
# Needs x86-64 Linux, a JDK, Maven, micromamba and unshare. It installs Debian's Wine if there is none (as root), and
# conda-forge's OpenJDK 25 for Windows under system-tests/target. WINDOWS_JDK names another.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
work=$PWD/system-tests/target/windows

fail() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

if ! type -P wine >/dev/null; then
  ((EUID == 0)) || fail "wine is not on the PATH" "sudo apt-get install --no-install-recommends wine wine64"
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends wine wine64 >/dev/null
fi
jdk=${WINDOWS_JDK:-$work/openjdk/Library/lib/jvm}
if [[ -z ${WINDOWS_JDK-} && ! -f $jdk/bin/java.exe ]]; then
  type -P micromamba >/dev/null || fail "micromamba is not on the PATH" "install it, or set WINDOWS_JDK"
  micromamba create --yes --quiet --prefix "$work/openjdk" --platform win-64 --override-channels --channel conda-forge openjdk=25
  # Other JDKs bring Microsoft's C++ runtime. With Wine's own, RocksDB hangs when it is closed.
  cp "$work"/openjdk/Library/bin/{msvcp140,vcruntime140,vcruntime140_1}.dll "$jdk/bin"
fi
if [[ ${1-} == --no-build ]]; then shift; else mvn -B -q -ntp -Dfast -DskipTests package; fi

# Without the override Wine offers to download Mono and Gecko.
export WINEPREFIX=$work/prefix WINEDLLOVERRIDES='mscoree,mshtml=;msvcp140,vcruntime140,vcruntime140_1=n,b' WINEDEBUG=-all
mkdir -p "$WINEPREFIX"
trap 'wineserver -k || true' EXIT # the server of this prefix, and its processes

tests=(WindowsSuite)
(($# == 0)) || tests=("${@/#/WindowsSuite#}")
namespace=(unshare --net)
((EUID == 0)) || namespace+=(--map-root-user)
# shellcheck disable=SC2016 # expanded in the namespace
"${namespace[@]}" bash -ec '
  ip link set lo up
  wineserver --persistent
  wineboot --init &>"$WINEPREFIX.log"
  exec "$@"' - .ci/junit "-Dkq.windows.jdk=$jdk" "${tests[@]}"
