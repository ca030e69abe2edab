# shellcheck shell=bash disable=SC2154 # write-data.sh sets the variables
# Sourced by write-data.sh. Starts a new cluster, deletes a tiered topic and kills the node. A cluster keeps a deleted topic
# for a year at most, so the node's clock is 100 years ahead: otherwise the archive would expire.

faketime=$(find /usr/lib -maxdepth 3 -name libfaketimeMT.so.1 -print -quit)
[[ $faketime ]] || refuse "libfaketime is not installed" "apt-get install libfaketime"

rm -r data
mkdir deleted bucket
sed -i '/^remote.backup.enable=/d' kq.properties
LD_PRELOAD=$faketime FAKETIME=+100y FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 start
kq topics create deleted "${forever[@]}" --config remote.storage.enable=true
seq 20 | kq produce deleted
await offset_is deleted latest-tiered '== 19'
kq topics delete deleted
expect . topics list --deleted >deleted/expected.jsonl
stop KILL deleted
mv bucket deleted
