# shellcheck shell=bash disable=SC2154 # lib/phases.sh and engine.sh set the variables
# Kills the guest under writes. The development node has the only replica of each partition.

phase_power_cut() {
  local synced=fsync-$RANDOM control=os-$RANDOM topic verdict
  remove_containers
  run_documented "$loaded_image" KQ_DEV=true
  step "Create the topics"
  use_brokers 127.0.0.1:29092
  for topic in "$synced" "$control"; do
    within 300 http 28080 /api/v1/topics >/dev/null \
      "{\"name\": \"$topic\", \"partitionCount\": 2, \"configs\": {\"flush\": \"${topic%-*}\"}, \"ifNotExists\": true}"
  done

  # Without the kernel's periodic writeback, the result does not depend on the moment of the cut.
  guest 'sync && sysctl -q vm.dirty_writeback_centisecs=0'
  step "Write with flush=fsync, and with flush=os as a control"
  records_start "$synced" 2
  records_start "$control" 2
  within 600 has_acknowledged "$synced" 100

  step "Kill QEMU"
  process_runs "writer-$synced" || fail "the writer has ended before the cut"
  guest_kill
  records_abandon

  step "Boot, and start the container"
  engine_boot
  docker start "$prefix"
  await_ready "$prefix"

  step "Read back the topic with flush=fsync"
  records_verify "$synced"
  records_verify hello
  step "The control must have lost records, or the cut has proved nothing"
  verdict=$(records_verify "$control" 2>/dev/null || true)
  echo "$verdict"
  [[ $verdict =~ :\ [1-9][0-9]*\ lost,\ 0\ duplicated,\ 0\ reordered,\ 0\ never\ sent ]]

  step "Write again"
  records_start "$synced" 2
  records_stop "$synced"
  records_verify "$synced"
  stop_node
}

# has_acknowledged TOPIC COUNT
has_acknowledged() { (($(grep -c ' acknowledged ' "$state/ledger-$1") >= $2)); }
