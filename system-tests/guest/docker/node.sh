# shellcheck shell=bash disable=SC2154 # lib/phases.sh and engine.sh set the variables
# Loads the archive, and runs the development node with the manual's commands.

phase_load() {
  local tag=kq:$version
  if [[ -n $own_target ]] && quietly docker image inspect "$tag"; then
    fail "the engine has an image $tag, which docker load would replace; give it another tag"
  fi
  step "docker load"
  docker load --input "$archive" | grep -Fx "Loaded image: $tag"
  docker tag "$tag" "$loaded_image"
  docker image rm "$tag"
  if [[ -z $own_target ]]; then guest docker load --quiet --input /opt/images/kcat.tar; fi
}

# run_documented IMAGE PART [OPTION...]: the manual's `docker run` that contains the part, under the suite's names.
run_documented() {
  local command words
  command=$(documented 'docker run' "$2")
  command=${command/--name kq /--name $prefix }
  command=${command/-v kq-data:/-v $prefix-data:}
  [[ $command == *"--name $prefix "*"-v $prefix-data:"*' kq' ]] || fail "cannot rename the container of: $command"
  read -ra words <<<"${command% kq}"
  step "docker run ${words[*]} ${*:3}"
  slow_variables >"$state/variables"
  docker run "${words[@]}" --pull never --env-file "$state/variables" "${@:3}" "$1"
  await_ready "$prefix"
}

remove_node_and_its_volume() {
  remove_containers
  docker volume rm --force "$prefix-data" >/dev/null
  records_forget hello
}

exec_documented() {
  local command words
  command=$(documented 'docker exec kq')
  step "docker exec kq $command"
  read -ra words <<<"$command"
  docker exec "$prefix" "${words[@]}"
}

write_and_read_hello() {
  step "Write and read from the host"
  use_brokers 127.0.0.1:9092
  records_start hello 1
  records_await hello 1 'the first acknowledgement'
  records_stop hello
  records_verify hello
}

stop_node() {
  local options=()
  if is_slow; then options=(-t 60); fi
  step "docker stop"
  docker stop "${options[@]}" "$prefix"
  assert_clean_stop "$prefix"
}

read_from_another_container() {
  local network=$prefix-clients
  step "Read from another container"
  quietly docker network inspect "$network" || docker network create "$network"
  docker network connect --alias kq "$network" "$prefix"
  expect "The first record over gRPC" 1 "$(docker run --rm --pull never --name "$prefix-client" --network "$network" \
    --env-file "$state/variables" "$loaded_image" consume -b kq:19092 --topic hello --from-beginning --max-messages 1 | xargs)"
  if [[ -z $kcat_image ]]; then
    echo "Skipping the Kafka client, which needs --kcat-image."
    return
  fi
  expect "The first record over the Kafka protocol" 1 "$(kcat_in_network "$network" -b kq:19092 -C -q -t hello -c 1 | xargs)"
}

phase_run() {
  remove_node_and_its_volume
  run_documented "$loaded_image" 9092:9092
  step "kq-health"
  within 120 docker exec "$prefix" kq-health
  exec_documented
  write_and_read_hello
  step "The console and the schema registry"
  http 8080 / | grep -o '<html'
  within 300 register_schema 8081 hello-value
  read_from_another_container
  stop_node
}

# Docker mounts a tmpfs without `exec`, so the node must load its native libraries from elsewhere.
phase_restart() {
  remove_containers
  run_documented "$loaded_image" KQ_DEV=true --read-only --tmpfs /tmp
  step "Read the former container's data at other ports"
  use_brokers 127.0.0.1:29092
  expect "The advertised address" 127.0.0.1:29092 "$(kcat_on_host -L | advertised)"
  records_verify hello
  expect "The schema" '"string"' "$(http 28081 /subjects/hello-value/versions/1/schema)"
  expect "/readyz" ok "$(http 28080 /readyz)"
}
