# shellcheck shell=bash disable=SC2034,SC2154 # lib/phases.sh describes the variables
# Follows docs/deploy/kubernetes.md with the unedited chart, and then docs/deploy/kustomize.md. A node's start takes minutes
# under emulation, so one release serves all phases of the chart.

# shellcheck source=../kubernetes/cluster.sh
. "$suite/kubernetes/cluster.sh"
# shellcheck source=../kubernetes/namespace.sh
. "$suite/kubernetes/namespace.sh"
# shellcheck source=../kubernetes/release.sh
. "$suite/kubernetes/release.sh"

phases=(install test delete-pod upgrade replace-volume scale-out scale-in reinstall purge kustomize)
own_target=$kube_context
context=${kube_context:-guest}
if [[ -n $own_target ]]; then needs_archive=''; fi

group_start() {
  export KUBECACHEDIR=$state/cache HELM_CACHE_HOME=$state/helm HELM_CONFIG_HOME=$state/helm HELM_DATA_HOME=$state/helm
  kq=$(compgen -G "$checkout/deploy/target/kq-*/bin/kq") || refuse "there is no distribution" "deploy/dist.sh"
  if [[ -n $own_target ]]; then
    [[ $given_image == *:* && -n $given_kcat_image ]] || refuse "--kube-context needs --image and --kcat-image" "run.sh --help"
    image=$given_image kcat_image=$given_kcat_image
    create_namespace || return
  else
    image=kq:$version kcat_image=localhost/kcat:local
    start_cluster && create_namespace && claim_class_archives >/dev/null || return
  fi
  start_client || return
  kcat_in_pod=(kubectl --context "$context" --namespace "$namespace" exec -i client -- kcat -b kq:9092)
  records_kcat=("${kcat_in_pod[@]}" -F /etc/client/kcat.conf)
}

group_logs() {
  local pod
  mkdir -p "$state/logs/$1"
  kube get pods,pvc,events -o wide >"$state/logs/$1/objects.txt" 2>&1
  for pod in $(kube get pods -l app.kubernetes.io/name -o name); do kube logs "$pod" >"$state/logs/$1/${pod#pod/}.log" 2>&1; done
}

group_remove() { remove_namespace; }

# under_load COMMAND: after a resumed run's boot, the nodes may still be starting.
under_load() {
  expect_ready_without_restarts 3
  under_writes orders 3 "$1"
}

records_round_trip() {
  step "Write to $1, and read it back"
  records_start "$1" 3
  records_stop "$1"
  records_verify "$1"
}

phase_install() {
  step "Create the Secrets"
  create_tls_secrets
  create_client_secrets
  step "helm install"
  release 3 -f "$suite/kubernetes/provision-values.yaml"
  expect_ready_without_restarts 3
  step "The heap follows the memory limit"
  expect_heap kq-0 1024
  records_round_trip orders
}

phase_test() {
  step "helm test"
  expect_ready_without_restarts 3
  helm_kq test kq --logs --timeout 30m
}

delete_pod() {
  step "Delete the active controller's pod"
  kube delete pod "kq-$(active_controller)"
  expect_ready_without_restarts 3
}

phase_delete_pod() { under_load delete_pod; }

upgrade_release() {
  local before
  before=$(pod_ids)
  step "helm upgrade"
  date +%s >"$state/upgraded"
  release 3
  expect_ready_without_restarts 3
  if pod_ids | grep -Fx "$before"; then fail "these pods were not replaced"; fi
}

phase_upgrade() {
  create_kerberos_secret
  under_load upgrade_release
  step "The heap has grown with the memory limit"
  expect_heap kq-0 1280
  step "The node can read its keytab"
  kube exec kq-0 -- cat /etc/kq/kerberos/keytab | cmp - "$state/keytab"
}

# The node has 10 s to start its Raft server, and the change 30 s. No setting extends them, and emulation can need more.
replace_voter() {
  local attempt output status
  for attempt in {1..5}; do
    step "kq cluster replace-voter, attempt $attempt"
    status=0
    output=$(kube exec kq-0 -- kq cluster replace-voter 1 2>&1) || status=$?
    echo "$output"
    [[ $output == *'[DEADLINE_EXCEEDED]'* ]] || break
  done
  return "$status"
}

replace_volume() {
  local before
  before=$(volume_of kq-1)
  step "Delete the claim and the pod of kq-1"
  kube delete pvc data-kq-1 --wait=false
  kube delete pod kq-1
  within 900 quietly kube wait --for=jsonpath='{.status.containerStatuses[0].started}'=true pod/kq-1
  [[ $(volume_of kq-1) != "$before" ]] || fail "kq-1 still has the volume $before"
  replace_voter
  expect_ready_without_restarts 3
  within 900 kube exec kq-0 -- kq cluster health
}

phase_replace_volume() { under_load replace_volume; }

scale_out() {
  step "helm upgrade to four nodes"
  release 4
  expect_ready_without_restarts 4
  step "The balancer moves a replica to kq-3"
  within 900 has_replica_in_sync 3
}

phase_scale_out() { under_load scale_out; }

scale_in() {
  step "The chart refuses to remove a node that has replicas"
  if release 3; then fail "the upgrade was not refused"; fi
  kube logs job/kq-check | grep 'kq node decommission 3'
  step "kq node decommission"
  kube exec kq-0 -- kq node decommission 3 --no-input
  step "helm upgrade to three nodes"
  release 3
  kube delete pvc data-kq-3
  expect_ready_without_restarts 3
  [[ $(kube get pod kq-3 --ignore-not-found) == '' ]] || fail "kq-3 still exists"
}

phase_scale_in() { under_load scale_in; }

phase_reinstall() {
  uninstall
  step "helm install on the kept volumes"
  release 3
  expect_ready_without_restarts 3
  records_verify orders
  records_round_trip orders
}

phase_purge() {
  uninstall
  step "Delete the claims"
  kube delete pvc -l app.kubernetes.io/instance=kq
  if kube get pvc -o name | grep /data-kq-; then fail "these claims are left"; fi
  records_forget orders
}

# The base cannot be applied by itself. overlays/dev adds the least to it.
phase_kustomize() {
  local records_kcat=("${kcat_in_pod[@]}")
  step "kubectl apply -k"
  write_overlay "$state/overlay"
  kube apply -k "$state/overlay"
  step "roll.sh waits until all pods are available"
  PATH=${kq%/*}:$PATH "$checkout/deploy/k8s/roll.sh" --timeout 1800 --context "$context" -n "$namespace"
  expect_ready_without_restarts 3
  kube exec kq-0 -- kq topics --create --if-not-exists --topic plain --partitions 3
  records_round_trip plain
  step "kubectl delete -k"
  kube delete -k "$state/overlay"
  kube wait --for=delete pod/kq-{0,1,2} --timeout 15m
}
