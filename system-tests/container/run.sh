#!/usr/bin/env bash
# The checks of the image that CI makes, without a Docker engine: the manual's `docker run`, and Compose files and start
# scripts that were written for Kafka's images. The unpacked image runs in namespaces that reach nothing else.
# system-tests/guest has the tests under Docker.
#
#   system-tests/container/run.sh [OCI_ARCHIVE]     default: the image of deploy/dist.sh && deploy/image.sh
#
# ONLY=REGEX selects checks by name.
# KEEP=1 keeps the logs and volumes. Needs root, Java and micromamba, and installs the rest.
# Exit code 0: all passed, 1: a check failed, 2: not checked.
set -euo pipefail
image=${1:+$(realpath "$1")}
checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
tools=${XDG_CACHE_HOME:-$HOME/.cache}/kq/container-tools

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

from_debian() { # from_debian COMMAND|FILE PACKAGE
  if [[ $1 == /* && -e $1 ]] || type -P "$1" >/dev/null; then return; fi
  local install=(env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends "$2")
  { "${install[@]}" || { apt-get update -qq && "${install[@]}"; }; } >/dev/null ||
    refuse "$1 is not installed, and installing it failed" "install the package $2"
}

from_conda_forge() { # from_conda_forge PACKAGE VERSION: into $tools/PACKAGE
  [[ -d $tools/$1/bin ]] || micromamba create -q -y -p "$tools/$1" -c conda-forge "$1=$2" >/dev/null ||
    refuse "$1 cannot be installed from conda-forge" "install micromamba"
}

[[ $(id -u) -eq 0 ]] || refuse "namespaces and mounts need root" "sudo $0"
cd "$checkout" || exit 2

[[ -n $image ]] || image=$(compgen -G "$PWD/deploy/target/kq-*-image.tar") || true
[[ -f $image ]] || refuse "there is no image" "deploy/dist.sh && deploy/image.sh"

for tool in umoci socat kcat openssl python3 bwrap:bubblewrap ip:iproute2; do from_debian "${tool%:*}" "${tool#*:}"; done
from_debian /usr/share/java/zookeeper.jar libzookeeper-java
from_conda_forge docker-compose 5

scratch=$(mktemp -d "${TMPDIR:-/tmp}/kq-container.XXXXXX")
trap 'if [[ -n ${KEEP-} ]]; then echo "kept: $scratch" >&2; else rm -rf "$scratch"; fi' EXIT
chmod 755 "$scratch" # for the containers' user

# The new network namespace is the host of the port mappings. Every process and mount ends with the first process.
PATH=$PATH:$tools/docker-compose/bin unshare --net --mount --pid --fork --kill-child --mount-proc \
  python3 -B system-tests/container/checks.py "$image" "$scratch"
