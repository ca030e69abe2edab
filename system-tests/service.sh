#!/usr/bin/env bash
# A node as a service: follows docs/deploy/install.md word for word under a systemd of its own, then kills, stops and misconfigures the service.
# That systemd runs in namespaces, on a copy of this machine's files that is gone afterwards; nothing here is installed.
#
#   system-tests/service.sh
#
# Needs root, systemd (it need not run), and a distribution: deploy/dist.sh
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}
[[ $(id -u) -eq 0 ]] || refuse "namespaces and mounts need root" "sudo $0"
[[ -x /lib/systemd/systemd ]] || refuse "there is no systemd" "apt-get install systemd"
distribution=$(find "$root/deploy/target" -maxdepth 1 -type d -name 'kq-[0-9]*' 2>/dev/null | head -n 1)
[[ -n $distribution ]] || refuse "there is no distribution" "deploy/dist.sh"
groups=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)
[[ -n $groups ]] || refuse "there are no control groups of version 2" "mount -t cgroup2 none /sys/fs/cgroup"

work=$(mktemp -d "${TMPDIR:-/tmp}/kq-service.XXXXXX")
group=$groups/$(basename "$work")
first=''
finish() {
  [[ -z $first ]] || kill -KILL "$first" 2>/dev/null
  sleep 0.5 # with it go its namespaces and all that runs in them
  umount -R "$work"
  rmdir "$work"
  find "$group" -depth -type d -exec rmdir {} + 2>/dev/null
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# The machine's files with a layer of memory over them; /proc/sys and /sys can only be read, so that a second systemd changes nothing of the kernel.
boot() {
  mount -t tmpfs -o size=4g,mode=755 kq-service "$work"
  mkdir -p "$work"/{upper,scratch,machine}
  mount -t overlay -o "lowerdir=/,upperdir=$work/upper,workdir=$work/scratch" kq-service "$work/machine"
  : >"$work/machine/etc/fstab"
  tar -C "$(dirname "$distribution")" -czf "$work/machine/$(basename "$distribution").tar.gz" --exclude '*.jsa' "$(basename "$distribution")"
  mkdir -p "$group"
  # shellcheck disable=SC2016 # for the shell within
  (echo "$BASHPID" >"$group/cgroup.procs" && exec unshare --mount --pid --fork --uts --ipc --net --cgroup --propagation private bash -ec '
    cd "$0"
    ip link set lo up
    mount -t proc proc proc && mount --bind proc/sys proc/sys && mount -o remount,bind,ro proc/sys
    mount -t sysfs -o ro sysfs sys && mount -t cgroup2 cgroup2 sys/fs/cgroup
    mount -t tmpfs -o mode=755 run run && mount -t tmpfs tmp tmp && mount -t tmpfs -o mode=755 dev dev
    mkdir dev/pts dev/shm && touch dev/console
    for device in null zero full random urandom tty; do touch "dev/$device" && mount --bind "/dev/$device" "dev/$device"; done
    ln -s /proc/self/fd dev/fd && ln -s pts/ptmx dev/ptmx
    mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts && mount -t tmpfs shm dev/shm
    mkdir old && pivot_root . old && umount -l /old && rmdir /old
    exec env -i container=kq PATH=/usr/sbin:/usr/bin:/sbin:/bin /lib/systemd/systemd --unit=basic.target --show-status=false' \
    "$work/machine") >"$work/out" 2>&1 &
  for _ in {1..100}; do
    first=$(pgrep -P "$(pgrep -P $$ -x unshare)" 2>/dev/null) && within systemctl is-system-running 2>/dev/null | grep -qE 'running|degraded' && return
    sleep 0.2
  done
  refuse "systemd did not start: $(tail -n 3 "$work/out")" "look at what it needs"
}
within() { nsenter -t "$first" --all env -i HOME=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"; }

failed=0
check() { # check WHAT COMMAND: a shell's command that must succeed, tried up to 60 times
  local said
  for _ in {1..60}; do
    if said=$(within bash -c "$2" 2>&1); then
      printf 'ok    %s\n' "$1"
      return
    fi
    sleep 0.5
  done
  printf 'FAIL  %s\n%s\n' "$1" "$said"
  failed=1
}

boot
steps=$(sed -n '/^## As a service/,/^## /p' "$root/docs/deploy/install.md" | sed -n '/^```$/,/^```$/p' | sed '/^```$/d')
settings="sed -i 's|^data.dirs=.*|data.dirs=/var/lib/kq|' /etc/kq/kq.properties"
check "installed as docs/deploy/install.md says" "cd / && set -e; ${steps/systemctl enable/$settings; systemctl enable}"
kq=/opt/kq/bin/kq
check "is healthy" "$kq cluster health"
check "is its user's, and keeps its data to itself" '[[ $(stat -c %U%a /var/lib/kq/meta.properties) == kq600 ]]'
check "takes a record" "$kq topics --create --if-not-exists --topic t && echo one | $kq produce --topic t"
within systemctl kill -s KILL kq
check "killed, it starts again and has the record" "$kq consume --topic t --from-beginning --max-messages 1 --timeout-ms 5000 | grep -qx one"
check "stops in order" 'systemctl stop kq && [[ $(systemctl show -P Result kq) == success ]]'
check "is not started again with a wrong setting, and says why" \
  "echo node.idd=0 >> /etc/kq/kq.properties; systemctl reset-failed kq; systemctl start kq; sleep 4
  [[ \$(systemctl is-active kq) == failed ]] && journalctl -u kq | grep -q \"unknown setting 'node.idd'\""
check "may not keep its data elsewhere, and says what allows it" \
  "sed -i -e /node.idd/d -e 's|^data.dirs=.*|data.dirs=/data/kq|' /etc/kq/kq.properties; install -d -o kq -g kq /data/kq
  systemctl reset-failed kq; systemctl restart kq; sleep 4
  journalctl -u kq | grep -q 'next: .* name it in ReadWritePaths= of the unit'"
check "keeps its data elsewhere, with the line of the table" \
  "mkdir -p /etc/systemd/system/kq.service.d; printf '[Service]\nReadWritePaths=/data/kq\n' > /etc/systemd/system/kq.service.d/override.conf
  systemctl daemon-reload; systemctl reset-failed kq; systemctl restart kq; sleep 5; $kq cluster health && [[ -f /data/kq/meta.properties ]]"
exit "$failed"
