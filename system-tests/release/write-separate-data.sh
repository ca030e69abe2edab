# shellcheck shell=bash disable=SC2154 # write-data.sh sets the variables
# Sourced by write-data.sh. Starts a new cluster with its Raft logs in metadata.dir, purges records, lets jobs outlive their
# topic's retention, mirrors access rules, and kills the node once a restore point has all that. It also keeps:
#
#   separate/metadata            the metadata directory
#   separate/source              the data directory of the cluster that the mirror copies
#   separate/before-purge.txt    a time whose restore point had the 60 events that were purged later

# prints TEXT ARGUMENT...
prints() { kq "${@:2}" | grep -F "$1" >/dev/null; }

rm -r data
mkdir separate bucket
secured=(authorization.enabled=true super.users=User:ANONYMOUS)
printf '%s\n' metadata.dir=metadata remote.backup.enable=true "${secured[@]}" >>kq.properties
start
start_second node.id=0 data.dirs=source "${secured[@]}"

# The default hold of 90 days would let the archive expire.
kq configs alter --entity-type brokers --entity-default --add-config group.share.retention.hold.ms=6000000000000
kq configs alter --entity-type groups --entity-name workers \
  --add-config share.auto.offset.reset=earliest,share.delivery.delay.ms=0
for topic in jobs unheld; do kq topics create "$topic" "${forever[@]}"; done
echo accepted | kq produce jobs
work accepted
echo waiting | kq produce jobs
echo distant | kq produce jobs --deliver-at 2200-01-01T00:00:00Z
echo expired | kq produce unheld
for topic in jobs unheld; do kq configs alter --topic "$topic" --add-config retention.ms=1000; done

kq topics create events "${forever[@]}"
produce events 1 100
touch last-write

on_source kq topics create orders "${forever[@]}"
on_source produce orders 1 10
on_source kq configs alter --user erin --add-config 'SCRAM-SHA-256=[password=erin-secret]'
on_source kq configs alter --user erin --add-config producer_byte_rate=1048576
on_source kq configs alter --entity-type groups --entity-name shipping --add-config share.delivery.count.limit=3
on_source kq acls --add --allow-principal User:erin --operation Read --topic orders
kq acls --add --allow-principal User:frank --operation Read --topic events
kq configs alter --user frank --add-config producer_byte_rate=2097152
printf '%s\n' "bootstrap.servers=127.0.0.1:$((port + 3))" kq.copy.users=true >mirrors/access.properties
kq mirror create access --topic orders --group shipping
await prints erin acls --list
await prints erin users list
await prints 1048576 configs --describe --entity-type users
await prints count.limit=3 configs --describe --entity-type groups --entity-name shipping

await has_points_after last-write
sleep 1 # date drops the fraction of a second
date -u +%FT%TZ >separate/before-purge.txt
echo '{"partitions":[{"topic":"events","partition":0,"offset":60}],"version":1}' >offsets.json
kq records --delete --offset-json-file offsets.json
kq topics purge events --deleted-records --no-input

await offset_is unheld earliest '== 1'
{
  expect . cluster id
  expect . acls --list
  expect . configs --describe --entity-type users
  expect 'del(.entry.documentation)' configs --describe --entity-type groups --entity-name shipping
  expect . consume events --from-beginning --until-end
  expect . consume orders --from-beginning --until-end
} >separate/expected.jsonl
await has_points_after separate/expected.jsonl
stop KILL separate
stop_second TERM
rm -f source/index/LOG*
mv bucket metadata source separate
