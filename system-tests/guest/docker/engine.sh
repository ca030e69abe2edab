# shellcheck shell=bash disable=SC2034,SC2154 # lib/phases.sh and the other files of this directory share the variables
# Connects to the Docker engine, and keeps the suite's containers, volumes, networks and images apart from the user's.

guest_memory=${GUEST_MEMORY:-4G}
guest_disk_cache=writeback # the power cut needs the guest's flushes to reach the disk's file

is_slow() { [[ -z $own_target || ${SLOW_ENGINE-} == true ]]; }

# The variables that each container gets on a slow engine. README.md lists them.
slow_variables() {
  if is_slow; then printf '%s\n' "KQ_JVM_OPTS=$quick_jvm" "KQ_CLI_OPTS=$quick_jvm" KQ_REQUEST_TIMEOUT=2m; fi
}

# Everything that the phases create has a name that starts with $prefix. It replaces the manual's name `kq`.
name_resources() {
  [[ -s $state/prefix ]] || printf 'kq-suite-%04x%04x\n' "$RANDOM" "$RANDOM" >"$state/prefix"
  prefix=$(<"$state/prefix")
  # The clean-up removes whatever starts with it, so an empty one would match all of the user's resources.
  [[ $prefix =~ ^kq-suite-[0-9a-f]{8}$ ]] || refuse "$state/prefix has no valid prefix" "check that its disk has room, and remove that file"
  loaded_image=$prefix:loaded built_image=$prefix:built
}

# Points `docker` at the engine. For the guest, the client and its plug-ins run natively, which spares emulated CPU.
engine_select() {
  if [[ -n $own_target ]]; then
    unset DOCKER_HOST
    export DOCKER_CONTEXT=$own_target
    engine_address=$(docker context inspect --format '{{.Endpoints.docker.Host}}' "$own_target") || return
    [[ $engine_address == unix://* ]] ||
      refuse "the context $own_target is at $engine_address, but the phases need its ports on loopback" "choose a local engine"
    at_engine=(env)
    kcat_image=$given_kcat_image
    return
  fi
  guest_build || return
  unset DOCKER_CONTEXT DOCKER_TLS_VERIFY BUILDX_BUILDER
  engine_address=unix://$state/docker.sock
  export DOCKER_HOST=$engine_address DOCKER_CONFIG=$state/client PATH=$state/client:$PATH
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -sf "$home/guest/rootfs/usr/bin/docker" "$DOCKER_CONFIG"
  ln -sf "$home"/guest/rootfs/usr/{local/lib/docker/cli-plugins/docker-compose,libexec/docker/cli-plugins/docker-buildx} \
    "$DOCKER_CONFIG/cli-plugins"
  guest_set_ssh
  at_engine=("${guest_ssh[@]}")
  kcat_image=localhost/kcat:local
}

engine_boot() {
  guest_boot || return
  if quietly docker version; then return; fi
  step "Start Docker"
  # The upstream of Docker's own resolver knows no name.
  guest "pgrep -x dnsmasq >/dev/null ||
    dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --address=/#/ --bind-interfaces --listen-address=$guest_ip" </dev/null &&
    guest systemctl start docker </dev/null &&
    rm -f "$state/docker.sock" &&
    guest -O forward -L "$state/docker.sock:/run/docker.sock" </dev/null
}

# on_host COMMAND...: runs it on the engine's machine, where the containers' ports are published.
on_host() {
  if [[ -n $own_target ]]; then "$@"; else guest "${@@Q}"; fi
}

# use_brokers ADDRESSES: for kcat_on_host and lib/records.sh.
use_brokers() { records_kcat=("${at_engine[@]}" kcat -b "$1"); }

patient_kcat=(-m 120 -X api.version.request.timeout.ms=120000 -X socket.connection.setup.timeout.ms=150000)

kcat_on_host() { timeout 600 "${records_kcat[@]}" "${patient_kcat[@]}" "$@" 9>&-; }

# kcat_in_network NETWORK ARGUMENT...
kcat_in_network() {
  timeout 600 docker run --rm --pull never --name "$prefix-kcat" --network "$1" --entrypoint kcat "$kcat_image" \
    "${patient_kcat[@]}" "${@:2}"
}

# Prints the advertised addresses in the output of `kcat -L`, sorted and on one line.
advertised() { awk '$1 == "broker" { print $4 }' | sort | xargs; }

# http PORT PATH [JSON]
http() { on_host curl -fsS --noproxy '*' --max-time 300 ${3:+-H 'Content-Type: application/json' -d "$3"} "127.0.0.1:$1$2"; }

# register_schema PORT SUBJECT: on a slow engine it can time out while the registry creates its topic.
register_schema() { http "$1" "/subjects/$2/versions" '{"schema": "\"string\""}' | grep '"id"'; }

# expect WHAT EXPECTED ACTUAL
expect() {
  [[ $2 == "$3" ]] || fail "$1: expected '$2', but got '$3'" || return
  echo "$1: $3"
}

inspect() { docker inspect --format "{{$2}}" "$1"; }

# Reads the log instead of running a health check, which would slow an emulated start.
await_ready() {
  within 1200 is_ready_or_has_ended "$1"
  [[ $(inspect "$1" .State.Running) == true ]] || fail "$1 has ended: $(docker logs --tail 20 "$1" 2>&1)"
}

is_ready_or_has_ended() {
  local running started
  read -r running started < <(docker inspect --format '{{.State.Running}} {{.State.StartedAt}}' "$1")
  [[ $running != true || $(docker logs --since "$started" "$1" 2>/dev/null) == *' ready cluster='* ]]
}

assert_clean_stop() {
  expect "The exit code of $1" 143 "$(inspect "$1" .State.ExitCode)"
  docker logs --tail 3 "$1" 2>&1 | grep ' Stopped'
}

our_containers() { docker ps --all --filter "name=^$prefix" --format '{{.Names}}'; }

save_log() { docker logs "$1" >"$state/logs/${1/#$prefix/kq}-$(inspect "$1" 'slice .Id 0 12').log" 2>&1; }

remove_containers() {
  local container
  for container in $(our_containers); do
    save_log "$container"
    docker rm --force --volumes "$container" >/dev/null || return
  done
}

remove_our_resources() {
  remove_containers || return
  docker volume ls --format '{{.Name}}' | sed -n "/^$prefix/p" | xargs -r docker volume rm
  docker network ls --format '{{.Name}}' | sed -n "/^$prefix/p" | xargs -r docker network rm
  docker image ls --format '{{.Repository}}:{{.Tag}}' | sed -n "/^$prefix:/p" | xargs -r docker image rm
}

# documented START [PART]: prints the rest of the manual's first command with this start that contains the part.
documented() {
  sed -e ':join' -e '/\\$/ { N; s/\\\n//; b join }' "$checkout"/docs/deploy/{install,containers}.md |
    awk -v start="$1 " -v part="${2:-$1}" '
      !found && index($0, start) == 1 && index($0, part) { found = 1; print substr($0, length(start) + 1) }
      END { exit !found }'
}
