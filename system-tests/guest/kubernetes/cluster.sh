# shellcheck shell=bash disable=SC2154 # run.sh and lib/ set the variables
# A Kubernetes cluster of one node. The kubelet, containerd, kube-proxy and CoreDNS run in the guest. The control plane starts
# no containers, so it runs on the host's loopback, where it needs no emulation.

node=127.0.0.1 # the API server reaches the kubelet by the node's name, which must lead to QEMU's forward
api_ip=10.0.2.100 pod_range=10.244.0.0/24 service_range=10.96.0.0/24
devices=(vd{c..v})

make_cluster_credentials() {
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365) keys=$state/keys
  if [[ -f $keys/token ]]; then return; fi
  install -d -m 700 "$keys"
  openssl req -x509 "${key[@]}" -subj /CN=guest-ca -keyout "$keys/ca.key" -out "$keys/ca.crt" &&
    openssl req -x509 "${key[@]}" -subj /CN=apiserver -keyout "$keys/api.key" -out "$keys/api.crt" -CA "$keys/ca.crt" \
      -CAkey "$keys/ca.key" -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth \
      -addext "subjectAltName=IP:127.0.0.1,IP:$api_ip,IP:${service_range%.*}.1,DNS:kubernetes.default.svc" &&
    openssl genrsa -out "$keys/accounts.key" 2048 &&
    echo "$(openssl rand -hex 16),admin,admin,system:masters" >"$keys/token"
} 2>>"$state/logs/openssl.log"

# write_kubeconfig FILE ADDRESS
write_kubeconfig() {
  install -m 600 /dev/stdin "$1" <<END
apiVersion: v1
kind: Config
current-context: guest
contexts: [{name: guest, context: {cluster: guest, user: admin}}]
users: [{name: admin, user: {token: "$(cut -d , -f 1 "$state/keys/token")"}}]
clusters:
  - name: guest
    cluster: {server: "https://$2:$(port api)", certificate-authority-data: $(base64 -w0 "$state/keys/ca.crt")}
END
}

start_control_plane() {
  local keys=$state/keys etcd peer
  etcd=http://127.0.0.1:$(port etcd) peer=http://127.0.0.1:$(port etcd-peer)
  write_kubeconfig "$KUBECONFIG" 127.0.0.1
  process_start etcd etcd --data-dir "$state/etcd" --listen-client-urls "$etcd" --advertise-client-urls "$etcd" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "default=$peer"
  process_start kube-apiserver kube-apiserver --etcd-servers="$etcd" --bind-address=127.0.0.1 --secure-port="$(port api)" \
    --advertise-address="$api_ip" --tls-cert-file="$keys/api.crt" --tls-private-key-file="$keys/api.key" \
    --token-auth-file="$keys/token" --authorization-mode=RBAC --service-cluster-ip-range="$service_range" \
    --kubelet-client-certificate="$keys/api.crt" --kubelet-client-key="$keys/api.key" --kubelet-preferred-address-types=Hostname \
    --service-account-issuer=guest --service-account-key-file="$keys/accounts.key" \
    --service-account-signing-key-file="$keys/accounts.key"
  within 300 quietly kubectl get --raw /readyz || return
  # Port 0: by default these two listen on all addresses.
  process_start kube-controller-manager kube-controller-manager --kubeconfig="$KUBECONFIG" --secure-port=0 --leader-elect=false \
    --root-ca-file="$keys/ca.crt" --service-account-private-key-file="$keys/accounts.key" --node-monitor-grace-period=5m \
    --flex-volume-plugin-dir="$state/flex"
  process_start kube-scheduler kube-scheduler --kubeconfig="$KUBECONFIG" --secure-port=0 --leader-elect=false
}

write_node_files() {
  cp "$state/keys/ca.crt" "$state/share"
  write_kubeconfig "$state/share/kubeconfig" "$api_ip"
  cat >"$state/share/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
port: $(port kubelet)
authentication: {x509: {clientCAFile: /share/ca.crt}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupDriver: systemd
clusterDNS: [$guest_ip]
clusterDomain: cluster.local
END
  # As kubeadm's before Kubernetes 1.31, which also caches missing names for 30 s, but with no upstream resolver.
  cat >"$state/share/Corefile" <<END
cluster.local in-addr.arpa ip6.arpa {
  bind $guest_ip
  errors
  kubernetes {
    kubeconfig /share/kubeconfig guest
    pods insecure
    ttl 30
  }
  cache 30
}
. {
  bind $guest_ip
  template ANY ANY {
    rcode NXDOMAIN
  }
}
END
}

start_node() {
  guest bash -e <<END || return
systemctl is-active -q kubelet && exit
systemctl start containerd
if [[ ! -e /var/lib/images-imported ]]; then
  for image in /opt/images/*.tar /share/image.tar; do ctr -n k8s.io images import \$image; done
  touch /var/lib/images-imported
fi
systemctl set-property --runtime system.slice CPUWeight=20 # otherwise the kubelet takes a sixth of the CPU
ip route replace $service_range dev eth0
iptables -t nat -A POSTROUTING -s $pod_range -o eth0 -j MASQUERADE
systemd-run -q -u coredns coredns -conf /share/Corefile
systemd-run -q -u kube-proxy kube-proxy --kubeconfig /share/kubeconfig --hostname-override $node --cluster-cidr $pod_range
systemd-run -q -u kubelet kubelet --kubeconfig /share/kubeconfig --hostname-override $node --node-ip $guest_ip \
  --config /share/kubelet.yaml --housekeeping-interval 60s
END
  within 600 node_has_reported
}

# After a reboot, the Node is Ready from before until the kubelet reports again.
node_has_reported() {
  local status='{.status.nodeInfo.bootID} {.status.conditions[?(@.type=="Ready")].status}'
  [[ $(kubectl get node "$node" --ignore-not-found -o "jsonpath=$status") == "$(guest cat /proc/sys/kernel/random/boot_id) True" ]]
}

# local_volume NAME PATH CLASS ACCESS_MODE
local_volume() {
  cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1}
spec:
  local: {path: $2, fsType: ext4}
  storageClassName: $3
  accessModes: [$4]
  capacity: {storage: 20Gi}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
}

# Each volume is an empty disk, which the kubelet formats and mounts as it would a cloud volume. None is used twice.
storage_objects() {
  local device
  cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for device in "${devices[@]}"; do local_volume "$device" "/dev/$device" local ReadWriteOnce; done
  local_volume class-archives /share/class-archives class-archives ReadOnlyMany
}

# Runs the image's own lib/make-archives on the host, which saves a third of each emulated start. An archive fits only the
# paths that it was made with, hence the mount namespace. The nodes' ports stay in a network namespace.
make_class_archives() {
  local files=$state/image-files layer
  if [[ -f $state/share/class-archives/server.jsa ]]; then return; fi
  mkdir -p "$files"
  for layer in $(tar -xOf "$archive" ./manifest.json | grep -o 'blobs/sha256/[0-9a-f]*' | tail -n +2); do
    tar -xOf "$archive" "./$layer" | tar -C "$files" -xz || return
  done
  # shellcheck disable=SC2016 # for the inner shell
  KQ_JAVA_HOME=/opt/java unshare --mount --net bash -c \
    'ip link set lo up && mount --bind "$0/opt" /opt && /opt/kq/lib/make-archives' "$files" || return
  install -D -m 644 -t "$state/share/class-archives" "$files"/opt/kq/lib/{cli,server}.jsa
  rm -rf "$files"
}

# shellcheck disable=SC2034 # for lib/guest.sh
start_cluster() {
  guest_build || return
  export PATH=$home/guest/conda/bin:$PATH KUBECONFIG=$state/kubeconfig
  guest_disks=${#devices[@]}
  guest_forwards=("hostfwd=tcp:127.0.0.1:$(port kubelet)-$guest_ip:$(port kubelet)"
    "guestfwd=tcp:$api_ip:$(port api)-cmd:socat -lf /dev/null - TCP:127.0.0.1:$(port api)")
  step "Make class archives"
  make_class_archives || return
  step "Start the control plane"
  make_cluster_credentials && start_control_plane || return
  step "Boot the guest"
  # The pods of an earlier boot would come back with restarts, which the phases count as failures.
  process_runs qemu || quietly kubectl delete pods --all --all-namespaces --force
  write_node_files && guest_boot || return
  step "Import the image, and start the kubelet"
  start_node && storage_objects | kubectl apply -f - >/dev/null
}
