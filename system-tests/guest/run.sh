#!/usr/bin/env bash
# Runs kq's image under a real container engine and kubelet, in an emulated guest that it builds. See README.md.
#
#   run.sh [OPTION...] [GROUP | GROUP/PHASE]...
#
# GROUP runs the phases of groups/GROUP.sh that have not passed yet, and GROUP/PHASE runs that phase in any case.
# The default is all groups.
#
#   --list                 print the phases and their results
#   --fresh                first remove what earlier runs of these groups have left
#   --keep                 leave the guest running for the next run
#   --stop                 only stop what --keep has left running
#   --shell                open a shell in the group's running guest
#   --archive FILE         test this image archive, instead of building one with deploy/image.sh
#   --docker-context NAME  use this Docker context instead of a guest
#   --kube-context NAME    use this kubectl context instead of a guest; it needs the next two options
#   --image NAME:TAG       kq's image, as that cluster can pull it
#   --kcat-image NAME:TAG  an image with kcat and sleep, as that cluster can pull it
#
# GUEST_HOME has the guest, the results and the logs (default: ~/.cache/kq/guest).
set -uo pipefail
suite=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
checkout=${suite%/*/*}
home=${GUEST_HOME:-${XDG_CACHE_HOME:-$HOME/.cache}/kq/guest}

# shellcheck source=lib/common.sh
. "$suite/lib/common.sh"
# shellcheck source=lib/guest.sh
. "$suite/lib/guest.sh"
# shellcheck source=lib/phases.sh
. "$suite/lib/phases.sh"
# shellcheck source=lib/records.sh
. "$suite/lib/records.sh"

action=run fresh='' keep='' given_archive='' docker_context='' kube_context='' given_image='' given_kcat_image=''
selection=()

# shellcheck disable=SC2034 # the groups and lib/phases.sh read the options
parse_arguments() {
  while (($# > 0)); do
    case $1 in
      --archive | --*-context | --*image) [[ -n ${2-} ]] || refuse "$1 needs a value" "$0 --help" ;;
    esac
    case $1 in
      --list | --stop | --shell) action=${1#--} ;;
      --fresh) fresh=true ;;
      --keep) keep=true ;;
      --archive) given_archive=$(realpath -e "$2") && shift || exit 2 ;;
      --docker-context) docker_context=$2 && shift ;;
      --kube-context) kube_context=$2 && shift ;;
      --image) given_image=$2 && shift ;;
      --kcat-image) given_kcat_image=$2 && shift ;;
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
      -*) refuse "unknown option $1" "$0 --help" ;;
      *)
        [[ -f $suite/groups/${1%%/*}.sh ]] || refuse "there is no group ${1%%/*}" "$0 --list"
        selection+=("$1")
        ;;
    esac
    shift
  done
}

main() {
  local file name status=0
  parse_arguments "$@"
  if ((${#selection[@]} == 0)); then
    for file in "$suite"/groups/*.sh; do selection+=("$(basename "$file" .sh)"); done
  fi
  mkdir -p "$home" && home=$(realpath "$home") || exit
  for name in $(printf '%s\n' "${selection[@]%%/*}" | awk '!seen[$0]++'); do
    # Not in a condition, where bash would ignore the phases' `set -e`.
    (visit_group "$name")
    status=$((status | $?))
  done
  exit "$status"
}

main "$@"
