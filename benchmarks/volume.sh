#!/usr/bin/env bash
# volume.sh DIRECTORY IOPS MIB_PER_SECOND: mounts a new ext4 whose reads and writes each have these limits, prints a line,
# and removes it when the standard input ends. compare.sh uses it. Needs root, e2fsprogs and cgroup v1.
# The limits count requests after they have merged, as those of a network volume do.
# The input may have the commands freeze, limit IOPS and heal. A line confirms each.
set -euo pipefail
directory=$1 iops=$2 bytes=$(($3 << 20)) throttle=/sys/fs/cgroup/blkio/blkio.throttle
[[ -w $throttle.write_bps_device ]]

limit() { # limit IOPS BYTES; 0 removes a limit
  local direction
  for direction in read write; do
    echo "$device $1" >"$throttle.${direction}_iops_device"
    echo "$device $2" >"$throttle.${direction}_bps_device"
  done
}

thaw() { mountpoint -q "$directory" || return 0; fsfreeze --unfreeze "$directory" 2>/dev/null || true; }

mkdir -p "$directory"
image=$(mktemp "$directory.XXXXXX")
truncate -s 20G "$image"
mkfs.ext4 -q -E assume_storage_prezeroed=1 "$image"
# The kernel throttles a device before its queue merges requests. So the limits are on a lower device, and the queue on an upper one.
lower=$(losetup --find --show --direct-io=on "$image")
device=$(<"/sys/block/${lower#/dev/}/dev")
upper=''
trap 'limit 0 0; thaw; umount --lazy "$directory" || true; losetup --detach ${upper:+"$upper"} "$lower"' EXIT
rm "$image"
upper=$(losetup --find --show --direct-io=on "$lower")
mount "$upper" "$directory"
limit "$iops" "$bytes"
echo mounted
while read -r command argument; do
  case $command in
    freeze) mountpoint -q "$directory"; fsfreeze --freeze "$directory" ;;
    limit) limit "$argument" "$bytes" ;;
    heal) limit "$iops" "$bytes"; thaw ;;
  esac
  echo "$command"
done
