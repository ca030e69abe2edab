# shellcheck shell=bash
# Sourced by the scripts beside it: installs their tools, from Debian into the system and from elsewhere into the cache.
checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
tools=${XDG_CACHE_HOME:-$HOME/.cache}/kq/container-tools

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

from_debian() { # from_debian COMMAND|FILE PACKAGE
  if [[ $1 == /* && -e $1 ]] || type -P "$1" >/dev/null; then return; fi
  local install=(env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2")
  { "${install[@]}" || { apt-get update -qq && "${install[@]}"; }; } >/dev/null ||
    refuse "$1 is not installed, and installing it failed" "install the package $2"
}

from_conda_forge() { # from_conda_forge PACKAGE VERSION [OPTION...]: into $tools/PACKAGE
  [[ -d $tools/$1/bin ]] || micromamba create -q -y -p "$tools/$1" -c conda-forge "${@:3}" "$1=$2" >/dev/null ||
    refuse "$1 cannot be installed from conda-forge" "install micromamba"
}

[[ $(id -u) -eq 0 ]] || refuse "namespaces and mounts need root" "sudo $0"
cd "$checkout" || exit 2
