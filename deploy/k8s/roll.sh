#!/usr/bin/env bash
# Restarts the pods that do not match the StatefulSet, without stopping a node while another one is missing. Run it after
# `kubectl apply` or `kubectl rollout restart`:
#
#   deploy/k8s/roll.sh [--timeout SECONDS] [--controllers] [KUBECTL OPTION]...        for example: deploy/k8s/roll.sh -n kq
#
# It restarts the StatefulSet kq, or with --controllers the StatefulSet kq-controller of overlays/controllers. It keeps no
# state, so it can be interrupted and run again.
#
# The work is done by `kq kubernetes roll`, which needs kubectl. The kq on the PATH is used if it has that command (0.3.0 and
# newer), and otherwise the one of this checkout.
#
# Exit codes: 0 all pods are up to date and available, 1 timeout or error, 2 usage.
set -euo pipefail

fail() {
  printf 'error: %s\n  next: %s\n' "$2" "$3" >&2
  exit "$1"
}

timeout=
statefulset=kq
options=()
while (($# > 0)); do
  case $1 in
    -h | --help)
      sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
      exit 0
      ;;
    --timeout | --timeout=*)
      if [[ $1 == *=* ]]; then timeout=${1#*=}; else timeout=${2-} && shift; fi
      [[ $timeout =~ ^[1-9][0-9]*$ ]] || fail 2 "--timeout takes a number of seconds, not '$timeout'" "$0 --timeout 1800"
      ;;
    --controllers) statefulset='kq-controller' ;;
    *) options+=("$1") ;;
  esac
  shift
done

kq=kq
if ! kq kubernetes roll --help >/dev/null 2>&1; then
  kq=$(dirname "${BASH_SOURCE[0]}")/../../kq
  [[ -x $kq ]] || fail 1 "no kq of version 0.3.0 or newer is on the PATH" "install it: docs/deploy/install.md"
fi
exec "$kq" kubernetes roll --statefulset "$statefulset" ${timeout:+--timeout "${timeout}s"} -- ${options[@]+"${options[@]}"}
