# shellcheck shell=bash disable=SC2154 # lib/phases.sh and engine.sh set the variables
# Starts kq's image with both containers of Testcontainers' Kafka module for Java.

phase_testcontainers() {
  local vendor
  remove_containers
  step "Fetch Testcontainers"
  mvn -B -q -ntp -f "$suite/docker/testcontainers/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$state/testcontainers.classpath"
  for vendor in apache confluent; do with_kafka_container "$vendor"; done
}

with_kafka_container() {
  local variables address input pid
  step "Start the container for $1's image"
  mapfile -t variables < <(slow_variables)
  # Ryuk and the start-up checks would pull images. The library also writes a file to the home directory.
  coproc library {
    DOCKER_HOST=$engine_address TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1 TESTCONTAINERS_RYUK_DISABLED=true \
      TESTCONTAINERS_CHECKS_DISABLE=true java -XX:TieredStopAtLevel=1 "-Duser.home=$state" \
      -cp "$(<"$state/testcontainers.classpath")" "$suite/docker/testcontainers/StartKafka.java" \
      "$1" "$loaded_image" "$prefix-$1" "${variables[@]}"
  }
  pid=$library_PID input=${library[1]}
  read -r address <&"${library[0]}"

  step "Produce, and consume in a group, at $address"
  use_brokers "$address"
  echo first | kcat_on_host -P -t orders
  expect "The record" first "$(kcat_on_host -q -G billing -X auto.offset.reset=earliest -c 1 orders)"
  save_log "$prefix-$1"
  exec {input}>&-
  wait "$pid"
  expect "The containers that the library has left" '' "$(our_containers)"
}
