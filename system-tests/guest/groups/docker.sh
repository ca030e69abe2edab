# shellcheck shell=bash disable=SC2034,SC2154 # lib/phases.sh shares the variables
# The container commands of docs/deploy/install.md and containers.md, on the guest's Docker engine or on the user's.

own_target=$docker_context
phases=(load run restart power-cut testcontainers compose compose-down compose-restart stand-ins build replays)
# Only the guest can be switched off.
if [[ -n $own_target ]]; then phases=("${phases[@]:0:3}" "${phases[@]:4}"); fi

# shellcheck source=../docker/engine.sh
. "$suite/docker/engine.sh"
# shellcheck source=../docker/node.sh
. "$suite/docker/node.sh"
# shellcheck source=../docker/power-cut.sh
. "$suite/docker/power-cut.sh"
# shellcheck source=../docker/testcontainers.sh
. "$suite/docker/testcontainers.sh"
# shellcheck source=../docker/compose.sh
. "$suite/docker/compose.sh"
# shellcheck source=../docker/build.sh
. "$suite/docker/build.sh"

group_start() {
  name_resources
  engine_select || return
  if [[ -z $own_target ]]; then engine_boot || return; fi
  docker version --format 'Docker {{.Server.Version}} on Linux {{.Server.KernelVersion}}, with the client {{.Client.Version}}'
}

group_logs() {
  local container
  for container in $(our_containers); do save_log "$container"; done
}

group_remove() {
  [[ -f $state/prefix ]] || return 0
  name_resources
  engine_select && remove_our_resources
}
