#!/usr/bin/env bash
# The overlays and faults that system-tests/guest does not run. Pods are namespaces of this machine in which the image
# runs by the manifests of an overlay, with their settings, certificates, volumes, probes, hooks and grace, and with the
# names and addresses that they would have. Clients write and read all the while; in the end it is judged whether
# anything that was acknowledged is missing, as for system-tests/faults.
#
#   system-tests/pods/run.sh list
#   system-tests/pods/run.sh all
#   system-tests/pods/run.sh reschedule renew
#
# Needs root, iproute2, util-linux, python3, kcat, and what these make:
#
#   deploy/dist.sh && deploy/image.sh && mvn -q -Dfast -DskipTests -pl system-tests -am package
#
# Env: OVERLAY (prod; closed; external; or dev, which has no certificates), STALL_MAX (seconds without an
# acknowledged write that a case may cost, default 10), MEMORY (of a pod, default 768m), KEEP=1 keeps the work directory.
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

type -P python3 >/dev/null || refuse "there is no python3" "apt-get install python3"
list=$(python3 -B "$here/cases.py")
cases=$(cut -d ' ' -f 1 <<<"$list")
[[ $# -gt 0 ]] || refuse "no case is named" "system-tests/pods/run.sh list"
if [[ $1 == list ]]; then
  echo "$list"
  exit 0
fi
# shellcheck disable=SC2086 # a word each
[[ $1 != all ]] || set -- $cases
for name in "$@"; do grep -qx -- "$name" <<<"$cases" || refuse "there is no case '$name'" "system-tests/pods/run.sh list"; done

[[ $(id -u) -eq 0 ]] || refuse "namespaces and mounts need root" "sudo $0 $*"
for tool in ip unshare nsenter setpriv kcat; do
  type -P "$tool" >/dev/null || refuse "there is no $tool" "apt-get install iproute2 util-linux kcat"
done
KQ_HOME=$(find "$root/deploy/target" -maxdepth 1 -type d -name 'kq-[0-9]*' 2>/dev/null | head -n 1)
[[ -n $KQ_HOME ]] || refuse "there is no distribution" "deploy/dist.sh && deploy/image.sh"
IMAGE=$KQ_HOME-image.tar
[[ $IMAGE -nt $KQ_HOME.built ]] || refuse "there is no image of the present distribution" "deploy/image.sh"
[[ -d $root/system-tests/target/classes/io/kq/system/driver ]] ||
  refuse "the workload is not compiled" "mvn -q -Dfast -DskipTests -pl system-tests -am package"
export ROOT=$root KQ_HOME IMAGE KQ=$KQ_HOME/bin/kq STALL_MAX=${STALL_MAX:-10} MEMORY=${MEMORY:-768m}

work=$(mktemp -d "${TMPDIR:-/tmp}/kq-pods.XXXXXX")
pid=
finish() {
  # With it goes all that it started: processes, mounts, the network.
  if [[ -n $pid ]] && kill -KILL "$pid" 2>/dev/null; then wait "$pid" 2>/dev/null; fi
  if [[ -n ${KEEP-} ]]; then echo "kept: $work" >&2; else rm -rf "$work"; fi
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

kubectl=$root/deploy/k8s/kubectl.sh
# render NAME OVERLAY
render() {
  "$kubectl" kustomize "$root/deploy/k8s/overlays/$2" >"$work/$1.yaml" 2>"$work/kubectl.log" &&
    "$kubectl" label --local -f "$work/$1.yaml" -o json runs-on=namespaces >"$work/$1.json" 2>>"$work/kubectl.log" ||
    refuse "the manifests cannot be rendered: $(tail -n 1 "$work/kubectl.log")" "$kubectl version --client"
}
overlay=${OVERLAY:-prod}
render this "$overlay"
render closed closed
render external external
# Two certificates for each node, of one authority: the second ones are there to be renewed to.
certify() { "$KQ" certs dev --dir "$1" --nodes 5 --client admin --client alice --host kq --host '*.kq-headless' --host '*.kq-headless.kq.svc.cluster.local' --host '*.kq.example.org' >/dev/null 2>&1; }
{ certify "$work/certificates" && cp -r "$work/certificates" "$work/renewed" && rm "$work"/renewed/node-* && certify "$work/renewed"; } ||
  refuse "no certificates can be made" "$KQ certs dev --dir /tmp/certs"

# Not in the foreground, so that a signal is taken at once.
unshare --net --mount --pid --fork --kill-child --mount-proc python3 -B "$here/main.py" "$work" "$@" &
pid=$!
wait "$pid"
status=$?
pid=
exit "$status"
