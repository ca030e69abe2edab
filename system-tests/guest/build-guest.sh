#!/usr/bin/env bash
# Builds the disk of a Debian 12 guest with Docker, containerd and a kubelet, unless DIRECTORY has one. run.sh calls it.
#
#   build-guest.sh DIRECTORY ADDRESS
#
# Needs root on Debian 12 for x86-64, and micromamba. It mounts no disk image. After a failure it keeps its downloads.
set -euo pipefail
# shellcheck source=lib/debian.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib/debian.sh"
out=$1 address=$2 root=$1/rootfs
kubernetes_version=1.34.3 helm_version=4.2.0

install_host_tools() {
  local tools=(debootstrap qemu-system-x86 qemu-utils e2fsprogs iproute2 socat openssh-client openssl)
  dpkg-query --status "${tools[@]}" >/dev/null 2>&1 ||
    apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends "${tools[@]}"
}

install_debian() {
  local packages=linux-image-cloud-amd64,initramfs-tools,systemd,systemd-sysv,udev,dbus,kmod,iproute2,iptables,conntrack,procps
  packages+=,openssh-server,docker.io,containerd,runc,containernetworking-plugins,apparmor,busybox-static,curl,jq,kcat,socat
  packages+=,ethtool,dnsmasq-base,e2fsprogs,ca-certificates,less,tini
  if [[ -f $out/rootfs.done ]]; then return; fi
  rm -rf --one-file-system "$root"
  debootstrap --variant=minbase --include="$packages" bookworm "$root" "$(debian_mirror)" >"$out/debootstrap.log"
  touch "$out/rootfs.done"
}

# The control plane, kubectl and Helm run on the host, from the same prefix.
install_kubernetes_and_compose() {
  if [[ ! -x $out/conda/bin/coredns ]]; then
    micromamba create --yes --quiet --prefix "$out/conda" --override-channels --channel conda-forge \
      kubernetes-{server,node,client}="$kubernetes_version" "kubernetes-helm=$helm_version" etcd docker-compose coredns
  fi
  cp "$out"/conda/bin/{kubelet,kube-proxy,coredns} "$root/usr/local/bin"
  install -D -t "$root/usr/local/lib/docker/cli-plugins" "$out/conda/bin/docker-compose"
}

# kq needs Docker 23, and Debian 12 has 20.10. Debian 13's Docker and containerd run on Debian 12's C library; its runc does not.
install_newer_docker() {
  local package
  if [[ ! -d $out/trixie/files ]]; then
    private_apt "$out/trixie" trixie amd64 update
    (cd "$out/trixie" && private_apt "$PWD" trixie amd64 download docker.io docker-cli docker-buildx containerd)
    for package in "$out"/trixie/*.deb; do dpkg-deb -x "$package" "$out/trixie/files"; done
  fi
  cp -a --remove-destination "$out"/trixie/files/usr/{bin,sbin,libexec} "$root/usr"
}

# The guest has no default route. No engine starts by itself.
configure_system() {
  local units=$root/etc/systemd/system
  echo guest >"$root/etc/hostname"
  printf '127.0.0.1 localhost\n%s guest\n' "$address" >"$root/etc/hosts"
  echo "nameserver $address" >"$root/etc/resolv.conf"
  : >"$root/etc/apt/sources.list"
  mkdir -p "$root/share"
  printf '/dev/vda / ext4 noatime 0 0\n/dev/vdb /share ext4 ro 0 0\n' >"$root/etc/fstab"
  printf 'overlay\nbr_netfilter\n' >"$root/etc/modules-load.d/containers.conf"
  echo 'net.ipv4.ip_forward=1' >"$root/etc/sysctl.d/containers.conf"

  rm -f "$units"/{timers.target.wants/*,sockets.target.wants/docker.socket,getty.target.wants/*} \
    "$units"/multi-user.target.wants/{docker,containerd,e2scrub_reap}.service
  cat >"$units/address.service" <<END
[Unit]
Before=ssh.service
[Service]
Type=oneshot
ExecStart=ip address add $address/24 dev eth0
ExecStart=ip link set eth0 up
END
  ln -sf ../address.service "$units/multi-user.target.wants"
}

configure_ssh() {
  [[ -f $out/key ]] || ssh-keygen -q -t ed25519 -N '' -C guest -f "$out/key"
  install -D -m 600 "$out/key.pub" "$root/etc/ssh/authorized_keys"
  echo "AuthorizedKeysFile /etc/ssh/authorized_keys" >"$root/etc/ssh/sshd_config.d/guest.conf"
  echo "guest $(cut -d ' ' -f 1,2 "$root/etc/ssh/ssh_host_ed25519_key.pub")" >"$out/known_hosts"
}

# Docker's default resolver and containerd's default pause image are public, so both get local ones.
configure_engines() {
  mkdir -p "$root"/etc/{docker,cni/net.d}
  echo "{\"dns\": [\"$address\"]}" >"$root/etc/docker/daemon.json"
  cat >"$root/etc/containerd/config.toml" <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:local"
[plugins."io.containerd.grpc.v1.cri".cni]
  bin_dir = "/usr/lib/cni"
  conf_dir = "/etc/cni/net.d"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = true
END
  cat >"$root/etc/cni/net.d/10-bridge.conflist" <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
  "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}
END
}

# make_image NAME PROGRAM...: makes /opt/images/NAME.tar in the guest, with busybox's sleep and these programs. It only sleeps.
make_image() {
  local work file program
  work=$(mktemp -d)
  install -D "$root/bin/busybox" "$work/files/usr/bin/sleep"
  for program in "${@:2}"; do
    for file in "$program" $(chroot "$root" ldd "$program" | grep -o '/[^ ]*'); do
      install -D "$root$(chroot "$root" realpath "$file")" "$work/files$file"
    done
  done
  tar -C "$work/files" -cf "$work/layer.tar" .
  cat >"$work/config.json" <<END
{"architecture": "amd64", "os": "linux",
 "config": {"User": "65535:65535", "Env": ["PATH=/usr/bin"], "Entrypoint": ["sleep", "2147483647"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum <"$work/layer.tar" | cut -d ' ' -f 1)"]}}
END
  echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"localhost/$1:local\"], \"Layers\": [\"layer.tar\"]}]" >"$work/manifest.json"
  mkdir -p "$root/opt/images"
  tar -C "$work" -cf "$root/opt/images/$1.tar" manifest.json config.json layer.tar
  rm -r "$work"
}

make_disk() {
  cp "$root"/boot/vmlinuz-* "$out/vmlinuz"
  cp "$root"/boot/initrd.img-* "$out/initrd.img"
  rm -f "$out/root.img.new" "$root"/var/cache/apt/archives/*.deb
  mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$out/root.img.new" 16G
  mv "$out/root.img.new" "$out/root.img"
}

if [[ -f $out/root.img ]]; then exit; fi
if ((EUID != 0)) || ! grep -qsx VERSION_CODENAME=bookworm /etc/os-release || ! type -P micromamba >/dev/null; then
  printf 'error: %s\n  next: %s\n' "building the guest needs root on Debian 12, and micromamba" \
    "run the suite in a Debian 12 container, or against your own Docker or cluster (run.sh --help)" >&2
  exit 2
fi
echo "Building the guest in $out"
umask 022
mkdir -p "$out"
install_host_tools
install_debian
install_kubernetes_and_compose
install_newer_docker
configure_system
configure_ssh
configure_engines
make_image pause
make_image kcat /usr/bin/kcat
make_disk
echo "Built the guest in $SECONDS s"
