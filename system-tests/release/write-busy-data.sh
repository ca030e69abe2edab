# shellcheck shell=bash disable=SC2154 # write-data.sh sets the variables
# Sourced by write-data.sh. Adds committed, aborted and open transactions, a classic group with a member, schemas, SCRAM users
# and a reassignment to a second broker, and kills both nodes.

mkdir busy
start
kq topics --create --topic ledger "${forever[@]}"
kq topics --create --topic moving "${forever[@]}"
produce moving 1 100

echo '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}' >order-1.avsc
echo '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"note","type":"string","default":"ü"}]}' >order-2.avsc
echo 'syntax = "proto3"; message Address { string city = 1; }' >address.proto
echo 'syntax = "proto3"; import "address.proto"; message Customer { Address address = 1; }' >customer.proto
printf '%s\n' '{"type":"string","pattern":"^(?!test)(\\w)\\1"}' >code.json
kq schemas register --subject orders-value --file order-1.avsc
kq schemas register --subject orders-value --file order-2.avsc
kq schemas register --subject address --file address.proto
kq schemas register --subject customer --file customer.proto --reference address.proto=address
kq schemas register --subject codes-value --file code.json
kq schemas register --subject deleted --file order-1.avsc
kq schemas delete --subject deleted --no-input
kq topics --create --topic orders "${forever[@]}" --config value.schema.validation=payload
kq topics --create --topic codes "${forever[@]}" --config value.schema.validation=payload
echo '{"id":7,"note":"first"}' | kq produce --topic orders --value-subject orders-value

kq configs --alter --user carol --add-config 'SCRAM-SHA-256=[password=carol-secret],SCRAM-SHA-512=[password=carol-secret]'

start_second node.id=1 data.dirs=data-1 "metadata.peers=0@127.0.0.1:$((port + 2))"
# The move cannot finish while its target is down.
stop_second KILL
kq reassign --execute --topic moving --partition 0 --replicas 1

{
  expect . cluster id
  expect . consume --topic moving --from-beginning --until-end
  expect . consume --topic orders --from-beginning --until-end --decode
  expect . schemas list --deleted
  for subject in orders-value customer codes-value; do expect . schemas get --subject "$subject"; done
  expect . configs --describe --entity-type users
  expect '{topic, partition, adding, removing}' reassign --list
} >busy/expected.jsonl

leave_kafka_client_state
kq transactions list | grep -iE '^open .*ongoing' || refuse "the transaction is no longer open" "repeat this on an idle machine"
stop KILL busy
cp -r data-1 busy/data-1
rm -f busy/data-1/index/LOG*
