# shellcheck shell=bash disable=SC2154 # lib/phases.sh and the group set the variables
# Writes during a fault, and reads back every acknowledged record. The ledger is on the host, so it outlives the guest.
#
# The group sets the array records_kcat to a command that runs kcat with the cluster's address and credentials.

ledger() { "$suite/ledger.py" "$state/ledger-$1" "${@:2}"; }

# records_start TOPIC PARTITIONS: starts the writer, and waits until each partition has acknowledged a record.
records_start() {
  process_stop "writer-$1"
  ledger "$1" start
  process_start "writer-$1" "$suite/ledger.py" "$state/ledger-$1" write "$1" "$2" -- "${records_kcat[@]}"
  ledger "$1" await "$2" 'the start'
}

# records_await TOPIC PARTITIONS EVENT: waits until each partition has acknowledged a record that was sent after this call.
records_await() { ledger "$1" await "$2" "$3"; }

# records_stop TOPIC: stops the writer, and fails unless all its records were acknowledged.
records_stop() {
  ledger "$1" stop && process_stop "writer-$1"
}

# Ends the writers without waiting for acknowledgements, for example after a power cut.
records_abandon() {
  local file
  for file in "$state"/processes/writer-*; do process_stop "${file##*/}"; done
}

# records_verify TOPIC: fails unless every record that was ever acknowledged is at its offset, once and in order.
records_verify() { ledger "$1" verify "$1" -- "${records_kcat[@]}"; }

# records_forget TOPIC: for a topic that was deleted on purpose.
records_forget() { rm -f "$state/ledger-$1"; }

# under_writes TOPIC PARTITIONS COMMAND...: each partition must acknowledge writes before and after the command, no write may
# fail, and none may be lost.
under_writes() {
  step "Start writing to $1"
  records_start "$1" "$2"
  "${@:3}"
  step "Wait for acknowledgements, and read $1 back"
  records_await "$1" "$2" "${*:3}"
  records_stop "$1"
  records_verify "$1"
}
