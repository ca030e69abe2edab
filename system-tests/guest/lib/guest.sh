# shellcheck shell=bash disable=SC2154 # run.sh and lib/phases.sh set the variables
# Boots, enters and stops a group's guest. Its disks are overlays in the group's state, so they survive a stop.

guest_ip=10.0.2.15 # in QEMU's user network

# A group may change these before guest_boot.
guest_cpu=${GUEST_CPU:-Westmere}
guest_cpus=${GUEST_CPUS:-2}
guest_memory=${GUEST_MEMORY:-6G}
guest_disks=0           # empty disks of 20 GiB, from /dev/vdc on
guest_disk_cache=unsafe # ignores the guest's flushes; `writeback` honours them
guest_forwards=()       # further hostfwd and guestfwd rules, to and from the host's loopback

guest_build() { flock "$home/guest.lock" "$suite/build-guest.sh" "$home/guest" "$guest_ip"; }

# Sets the array guest_ssh to a command that runs its arguments in the guest's shell.
guest_set_ssh() {
  guest_ssh=(ssh -F none -q -p "$(port ssh)" -i "$home/guest/key" -o BatchMode=yes -o IdentitiesOnly=yes
    -o ConnectTimeout=20 -o HostKeyAlias=guest -o "UserKnownHostsFile=$home/guest/known_hosts"
    -o ControlMaster=auto -o "ControlPath=$state/ssh" -o ControlPersist=1h root@127.0.0.1)
}

# guest COMMAND...: runs it in the guest's shell, as root.
guest() {
  guest_set_ssh
  "${guest_ssh[@]}" "$@" 9>&-
}

# Does nothing if the guest runs. Otherwise the files of $state/share become the guest's read-only /share.
guest_boot() {
  local network=user,id=net,restrict=on,ipv6=off drives=() rule n size
  guest_set_ssh
  if process_runs qemu; then return; fi
  guest_build || return

  # restrict=on drops every packet of the guest, except on the forwards.
  for rule in "hostfwd=tcp:127.0.0.1:$(port ssh)-$guest_ip:22" "${guest_forwards[@]}"; do network+=,$rule; done

  [[ -f $state/root.qcow2 ]] || qemu-img create -q -f qcow2 -F raw -b "$home/guest/root.img" "$state/root.qcow2"
  size=$(du -sm "$state/share" | cut -f 1)
  rm -f "$state/share.img"
  mke2fs -q -t ext4 -O ^has_journal -d "$state/share" "$state/share.img" "$((size * 2 + 256))M" >/dev/null || return
  drives+=(-drive "file=$state/root.qcow2,if=virtio,cache=$guest_disk_cache")
  drives+=(-drive "file=$state/share.img,format=raw,if=virtio,readonly=on")
  for ((n = 0; n < guest_disks; n++)); do
    [[ -f $state/disk-$n.qcow2 ]] || qemu-img create -q -f qcow2 "$state/disk-$n.qcow2" 20G
    drives+=(-drive "file=$state/disk-$n.qcow2,if=virtio,cache=$guest_disk_cache")
  done

  # Without address randomization, QEMU can reuse its translations of a program for the next process.
  process_start qemu qemu-system-x86_64 -accel tcg,thread=multi,tb-size=1024 -cpu "$guest_cpu" -smp "$guest_cpus" \
    -m "$guest_memory" -nodefaults -display none -serial "file:$state/logs/console.log" \
    -kernel "$home/guest/vmlinuz" -initrd "$home/guest/initrd.img" \
    -append 'root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 mitigations=off tsc=reliable nowatchdog norandmaps' \
    "${drives[@]}" -netdev "$network" -device virtio-net-pci,netdev=net,romfile= -device virtio-rng-pci
  within 600 guest_answers_or_has_ended && { process_runs qemu || fail "QEMU has ended: $(tail -n 3 "$state/logs/qemu.log")"; }
}

guest_answers_or_has_ended() { ! process_runs qemu || guest true </dev/null; }

# Like a power cut: whatever the guest has not written to its disks is lost.
guest_kill() { process_stop qemu KILL; }

guest_stop() {
  if process_runs qemu; then
    guest_set_ssh
    timeout 120 "${guest_ssh[@]}" sync </dev/null 9>&-
    process_stop qemu
  fi
}
