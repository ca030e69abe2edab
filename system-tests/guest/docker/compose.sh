# shellcheck shell=bash disable=SC2154 # lib/phases.sh and engine.sh set the variables
# The three nodes of compose.yaml, on the loaded image.

# Without --env-file, Compose would read the user's .env.
compose() {
  docker compose --progress quiet --project-name "$prefix" --env-file /dev/null \
    --file "$checkout/compose.yaml" --file "$state/compose-overrides.yaml" "$@"
}

compose_overrides() {
  local node
  echo 'services:'
  for node in kq-{0,1,2}; do
    printf '  %s:\n    image: %s\n' "$node" "$loaded_image"
    is_slow || continue
    echo '    healthcheck: {interval: 60s, timeout: 60s, start_period: 30m, start_interval: 30s}'
    echo '    environment:'
    slow_variables | sed 's/^/      - /'
    printf '      - KQ_CONF_%s\n' METADATA_ELECTION_TIMEOUT=10s BROKER_SESSION_TIMEOUT=45s BROKER_HEARTBEAT_INTERVAL=4s \
      REPLICA_LAG_TIME_MAX=90s DISK_STALL_TIMEOUT=60s COORDINATION_SHARDS=1
  done
}

# `--wait` polls the engine twice a second, which takes a third of the guest's CPU, so it runs last.
compose_up() {
  local words node
  read -ra words <<<"$(documented 'docker compose up')"
  step "docker compose up ${words[*]}"
  compose up -d
  for node in 0 1 2; do await_ready "$prefix-kq-$node-1"; done
  compose up "${words[@]}"
}

# controller: prints the id of the node that is the active controller.
controller() {
  local node
  for node in 0 1 2; do
    if http $((8080 + 10 * node)) /metrics | grep -E '^kq_controller_active(\{.*\})? 1' >/dev/null; then
      echo "$node"
      return
    fi
  done
  return 1
}

# Prints the leader of each partition of orders.
leaders() { kcat_on_host -L -t orders | sed -n 's/^ *partition [0-9]*, leader \(-\?[0-9]*\),.*/\1/p' | xargs; }

advertises() { [[ $(kcat_on_host -L | advertised) == "$1" ]]; }

kill_leader() {
  local victim before after
  victim=$(within 300 controller)
  before=$(leaders)
  [[ " $before " == *" $victim "* ]] || fail "node $victim leads no partition: $before"
  step "Kill kq-$victim, the active controller. The partitions' leaders are $before."
  compose kill "kq-$victim"
  expect "Its exit code" 137 "$(docker wait "$prefix-kq-$victim-1")"
  records_await orders 3 'the kill'
  after=$(leaders)
  echo "The partitions' leaders are $after."
  [[ -n $after && " $after " != *" $victim "* ]]
}

phase_compose() {
  local words
  compose_overrides >"$state/compose-overrides.yaml"
  remove_containers
  compose down --volumes
  records_forget orders
  compose_up
  use_brokers 127.0.0.1:9092,127.0.0.1:9102,127.0.0.1:9112
  within 300 advertises '127.0.0.1:9092 127.0.0.1:9102 127.0.0.1:9112'
  if [[ -n $kcat_image ]]; then
    expect "The addresses for other containers" 'kq-0:9092 kq-1:9092 kq-2:9092' \
      "$(kcat_in_network "${prefix}_default" -b kq-0:9092 -L | advertised)"
  fi

  read -ra words <<<"$(documented 'docker compose exec')"
  step "docker compose exec ${words[*]}"
  compose exec -T "${words[@]}"

  step "Create a topic"
  http 8090 /api/v1/topics '{"name": "orders", "partitionCount": 3, "replicationFactor": 3}' >/dev/null
  under_writes orders 3 kill_leader
}

phase_compose_down() {
  local running survivor container
  running=$(compose ps --format '{{.Name}}')
  [[ -n $running ]] || fail "no node is running; repeat docker/compose"
  step "Register a schema without the killed node"
  survivor=$(within 300 controller)
  within 300 register_schema $((8081 + 10 * survivor)) orders-value
  step "docker compose stop and down"
  compose stop
  for container in $running; do assert_clean_stop "$container"; done
  group_logs
  compose down
}

is_healthy_cluster() { [[ $(http "$1" /api/v1/health) =~ \"healthy\":\ *true ]]; }

# The killed node returns with the others, in new containers and with other ports for kq-0.
phase_compose_restart() {
  remove_containers
  export CLIENT_PORT_0=29092 CONSOLE_PORT_0=28080 REGISTRY_PORT_0=28081
  compose_up
  step "Read the former containers' data"
  use_brokers 127.0.0.1:29092
  within 300 advertises '127.0.0.1:29092 127.0.0.1:9102 127.0.0.1:9112'
  records_verify orders
  expect "The schema" '"string"' "$(http 28081 /subjects/orders-value/versions/1/schema)"
  within 600 is_healthy_cluster 28080

  step "docker compose down -v"
  group_logs
  compose down -v
  expect "The remaining volumes" '' "$(docker volume ls --quiet --filter "label=com.docker.compose.project=$prefix")"
}
