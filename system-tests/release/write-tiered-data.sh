# shellcheck shell=bash disable=SC2154 # write-data.sh sets the variables
# Sourced by write-data.sh. Starts a new cluster with a bucket, adds tiered topics, transactions and a queue, and kills the node
# once the bucket has a backup of all that.

# offset_is TOPIC TIME CONDITION
offset_is() { kq offsets --topic "$1" --time "$2" -o jsonl | jq -e ".offset $3" >/dev/null; }

has_dead_letters() { (($(kq dead-letters list workers -o jsonl | wc -l) == $1)); }

# work JOB [OPTION]: acknowledges the queue's next record, which must be JOB.
work() {
  [[ $(kq consume jobs --group workers --share --max-messages 1 "${@:2}") == "$1" ]] ||
    refuse "the queue did not deliver '$1'" "repeat this on an idle machine"
}

# The first may have been taken before the file was written.
has_backups_after() { (($(find bucket/backups -type f -newer "$1" | wc -l) >= 2)); }

rm -r data
mkdir tiered bucket
cat >>kq.properties <<PROPERTIES
remote.storage.url=file://$work/bucket
remote.upload.interval=200ms
remote.backup.interval=2s
log.retention.check.interval.ms=200ms
share.coordinator.state.topic.num.partitions=2
PROPERTIES
start
for topic in events ledger jobs; do
  kq topics create "$topic" "${forever[@]}" --config remote.storage.enable=true --config local.retention.ms=1
done
produce events 1 100
produce events 101 200 --compression-codec zstd
kq consume events --group billing --from-beginning --max-messages 20 >/dev/null
kq acls --add --allow-principal User:alice --producer --topic events --allow-host 192.0.2.1
kq configs --alter --user alice --add-config request_percentage=50
kq schemas register --subject orders-value --file order-1.avsc

kq topics create dlq.jobs "${forever[@]}" --config errors.deadletterqueue.group.enable=true
queue=share.auto.offset.reset=earliest,share.delivery.count.limit=2,share.release.backoff.mode=fixed,share.release.backoff.ms=60000
kq configs alter --entity-type groups --entity-name workers \
  --add-config "$queue,errors.deadletterqueue.topic.name=dlq.jobs,errors.deadletterqueue.copy.record.enable=true"
printf '%s\n' accepted redriven rejected released accepted-out-of-order waiting | kq produce jobs
work accepted
work redriven --reject
await has_dead_letters 1
kq dead-letters redrive workers
work rejected --reject
work released --release
work accepted-out-of-order

leave_kafka_client_state
await offset_is events earliest-local '> 100'
await offset_is events latest-tiered '== 199'
await offset_is jobs latest-tiered '== 6'
await offset_is ledger latest-tiered '>= 4'
{
  expect . cluster id
  expect . consume --topic events --from-beginning --until-end
  expect . offsets --topic events --time latest-tiered
  expect 'del(.reason, .groupEpoch, .partitions[].lagMs)' groups --describe --group billing
  expect 'del(.entry.documentation)' configs --describe --entity-type groups --entity-name workers
  expect . configs --describe --entity-type users
  expect . acls --list
  expect . schemas get --subject orders-value
  expect '{partitions}' groups --describe --group workers
  expect . dead-letters list workers
} >tiered/expected.jsonl
await has_backups_after tiered/expected.jsonl
stop KILL tiered
mv bucket tiered
