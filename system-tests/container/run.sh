#!/usr/bin/env bash
# Tests the container routes of the manual without a Docker engine. It lints the Dockerfile, validates compose.yaml, and
# runs the manual's `docker run` commands and the Compose services on the unpacked image, in namespaces that reach nothing else.
#
#   system-tests/container/run.sh [OCI_ARCHIVE]     default: the image of deploy/dist.sh && deploy/image.sh
#
# ONLY=REGEX selects checks by name.
# KEEP=1 keeps the logs and volumes. Needs root, Java, npm and micromamba, and installs the rest.
# Exit code 0: all passed, 1: a check failed, 2: not checked.
set -euo pipefail
image=${1:+$(realpath "$1")}
# shellcheck source=tools.sh
. "$(dirname "${BASH_SOURCE[0]}")/tools.sh"

[[ -n $image ]] || image=$(compgen -G "$PWD/deploy/target/kq-*-image.tar") || true
[[ -f $image ]] || refuse "there is no image" "deploy/dist.sh && deploy/image.sh"

for tool in umoci socat kcat openssl python3 bwrap:bubblewrap ip:iproute2; do from_debian "${tool%:*}" "${tool#*:}"; done
from_debian /usr/share/java/zookeeper.jar libzookeeper-java
from_conda_forge docker-compose 5
linter=$tools/npm/node_modules/.bin/dockerfile-utils
[[ -x $linter ]] || npm install --silent --ignore-scripts --prefix "$tools/npm" dockerfile-utils@0.16.3 ||
  refuse "dockerfile-utils cannot be installed" "install npm"

# It exits with 0 after warnings.
if ! findings=$("$linter" lint Dockerfile) || [[ -n $findings ]]; then
  printf 'FAIL the Dockerfile passes its linter\n%s\n' "$findings"
  exit 1
fi
echo "ok   the Dockerfile passes its linter"

scratch=$(mktemp -d "${TMPDIR:-/tmp}/kq-container.XXXXXX")
trap 'if [[ -n ${KEEP-} ]]; then echo "kept: $scratch" >&2; else rm -rf "$scratch"; fi' EXIT
chmod 755 "$scratch" # for the containers' user

# The new network namespace is the host of the port mappings. Every process and mount ends with the first process.
PATH=$PATH:$tools/docker-compose/bin unshare --net --mount --pid --fork --kill-child --mount-proc \
  python3 -B system-tests/container/checks.py "$image" "$scratch"
