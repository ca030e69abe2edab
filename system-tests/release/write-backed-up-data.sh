# shellcheck shell=bash disable=SC2154 # write-data.sh sets the variables
# Sourced by write-data.sh. Starts a new cluster with the continuous backup, adds two mirrors, a user group, a deleted topic
# and a queue with scheduled and ordered jobs, and kills the node once a restore point has all that. It also keeps:
#
#   backed-up/source              the data directory of the cluster that the mirrors copy
#   backed-up/earlier-point.txt   a time whose restore point has only the first 100 of the 150 events

on_source() { KQ_BOOTSTRAP_SERVER=127.0.0.1:$((port + 3)) "$@"; }

# The first may have been cut before the file was written.
has_points_after() { (($(find bucket/points -type f -newer "$1" | wc -l) >= 2)); }

rm -r data
mkdir backed-up bucket mirrors
cat >>kq.properties <<PROPERTIES
remote.backup.enable=true
mirror.config.dir=mirrors
mirror.sync.interval=500ms
PROPERTIES
start
start_second node.id=0 data.dirs=source

for mirror in active promoted; do
  echo "bootstrap.servers=127.0.0.1:$((port + 3))" >"mirrors/$mirror.properties"
  on_source kq topics create "$mirror" "${forever[@]}"
  on_source produce "$mirror" 1 30
  kq mirror create "$mirror" --topic "$mirror" --group "$mirror"
  await kq mirror verify "$mirror"
done
kq mirror promote promoted --no-input
produce promoted 31 40

kq configs --alter --user carol --add-config 'SCRAM-SHA-256=[password=carol-secret]'
kq configs --alter --user dave --add-config 'SCRAM-SHA-256=[password=dave-secret]'
kq users groups analysts --add carol --add dave
kq users groups analysts --remove dave
kq acls --add --allow-principal Group:analysts --operation Read --topic events

for topic in events jobs deleted; do kq topics create "$topic" "${forever[@]}"; done
produce events 1 100
seq 20 | kq produce deleted
kq topics delete deleted

kq configs alter --entity-type groups --entity-name workers \
  --add-config share.auto.offset.reset=earliest,share.ordering=key,share.delivery.delay.ms=0
# The first is still scheduled at the kill, and due in every test. The second is due in none.
echo due | kq produce jobs --key a --delay 2m
echo distant | kq produce jobs --key b --deliver-at 2200-01-01T00:00:00Z
printf '%s\n' a:behind-due b:behind-distant c:accepted c:second c:third | kq produce jobs --key-separator :
work accepted

{
  expect . cluster id
  expect . users groups
  expect . acls --list
  expect '{name, state, sourceClusterId, selection}' mirror list
  expect . consume active --from-beginning --until-end
  expect . consume promoted --from-beginning --until-end
  expect . consume events --from-beginning --max-messages 100
} >backed-up/expected.jsonl
await has_points_after backed-up/expected.jsonl
sleep 1 # date drops the fraction of a second
date -u +%FT%TZ >backed-up/earlier-point.txt
produce events 101 150
touch last-write
await has_points_after last-write
kq groups --describe --group workers -o jsonl | jq -e '.partitions[0].scheduled == 2' ||
  refuse "a job is no longer scheduled" "repeat this on an idle machine"
stop KILL backed-up
stop_second TERM
rm -f source/index/LOG*
mv bucket source backed-up
