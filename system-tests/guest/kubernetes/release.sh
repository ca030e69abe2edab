# shellcheck shell=bash disable=SC2154 # run.sh, lib/ and groups/kubernetes.sh set the variables
# Installs kq with the chart or with kustomize, and checks its pods.

helm_kq() { helm --kube-context "$context" --namespace "$namespace" "$@"; }

# The JVM logs its heap size, so that expect_heap need not trust the launcher.
node_variables() {
  local jvm="$quick_jvm -Xlog:gc+init:file=/tmp/gc-init.log" cli=$quick_jvm
  if [[ -z $own_target ]]; then
    jvm+=' -XX:AOTCache=/class-archives/server.jsa' cli+=' -XX:SharedArchiveFile=/class-archives/cli.jsa'
  fi
  echo "[{name: KQ_JVM_OPTS, value: '$jvm'}, {name: KQ_CLI_OPTS, value: '$cli'}, {name: KQ_REQUEST_TIMEOUT, value: 2m}]"
}

class_archive_volumes() {
  if [[ -z $own_target ]]; then echo '{name: class-archives, persistentVolumeClaim: {claimName: class-archives, readOnly: true}}'; fi
}

class_archive_mounts() {
  if [[ -z $own_target ]]; then echo '{name: class-archives, mountPath: /class-archives, readOnly: true}'; fi
}

generated_values() {
  cat <<END
image: {repository: "${image%:*}", tag: "${image##*:}"}
extraEnvVars: $(node_variables)
extraVolumes: [$(class_archive_volumes)]
extraVolumeMounts: [$(class_archive_mounts)]
jobs:
  extraEnvVars: [{name: KQ_CLI_OPTS, value: '$quick_jvm'}, {name: KQ_REQUEST_TIMEOUT, value: 2m}]
END
}

# release NODES [HELM_OPTION...]: installs or upgrades it. Once the upgrade phase has begun, its values stay.
release() {
  local values=(-f "$suite/kubernetes/slow-values.yaml" -f "$suite/kubernetes/secure-values.yaml" -f "$state/values.yaml")
  generated_values >"$state/values.yaml"
  if [[ -f $state/upgraded ]]; then
    values+=(-f "$suite/kubernetes/upgrade-values.yaml" --set-string "podAnnotations.restart=$(<"$state/upgraded")")
  fi
  helm_kq upgrade --install kq "$checkout/deploy/helm/kq" --timeout 40m --hide-notes "${values[@]}" --set "replicaCount=$1" "${@:2}"
}

uninstall() {
  step "helm uninstall"
  helm_kq uninstall kq --ignore-not-found
  kube wait --for=delete pod/kq-{0,1,2} --timeout 15m
}

# write_overlay DIRECTORY: overlays/dev with the settings of slow-values.yaml.
write_overlay() {
  local slow=$suite/kubernetes/slow-values.yaml
  mkdir -p "$1"
  cat >"$1/kustomization.yaml" <<END
resources: [$(realpath --relative-to "$1" "$checkout/deploy/k8s/overlays/dev")]
images: [{name: kq, newName: "${image%:*}", newTag: "${image##*:}"}]
patches: [{path: statefulset.yaml}]
configMapGenerator:
  - name: kq-settings
    behavior: merge
    literals:
$(awk -F ': ' '/^  [a-z]/ { gsub(/ /, "", $1); gsub(/[.]/, "_", $1); print "      - KQ_CONF_" toupper($1) "=" $2 }' "$slow")
END
  cat >"$1/statefulset.yaml" <<END
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kq}
spec:
  template:
    spec:
      $(grep ^terminationGracePeriodSeconds "$slow")
      volumes: [$(class_archive_volumes)]
      containers:
        - name: kq
          env: $(node_variables)
          volumeMounts: [$(class_archive_mounts)]
$(sed -n '/^[a-z]*Probe:/s/^/          /p' "$slow")
END
}

# expect_ready_without_restarts NODES
expect_ready_without_restarts() {
  local n restarts
  for ((n = 0; n < $1; n++)); do
    within 1200 quietly kube wait --for=condition=Ready "pod/kq-$n"
    restarts=$(kube get pod "kq-$n" -o 'jsonpath={.status.containerStatuses[0].restartCount}')
    ((restarts == 0)) || fail "the kubelet has restarted kq-$n $restarts times"
  done
}

# expect_heap POD LIMIT_MIB: the manual promises 40% of the limit. The JVM rounds up to 2 MiB.
expect_heap() {
  local heap
  heap=$(kube exec "$1" -- sed -n 's/.*Heap Max Capacity: \([0-9]*\)M$/\1/p' /tmp/gc-init.log)
  echo "$1 has a heap of $heap MiB."
  ((heap >= $2 * 40 / 100 && heap <= $2 * 40 / 100 + 2)) || fail "that is not 40% of $2 MiB"
}

pod_ids() { kube get pod kq-{0,1,2} -o 'jsonpath={range .items[*]}{.metadata.uid}{"\n"}{end}'; }

volume_of() { kube get pvc "data-$1" -o 'jsonpath={.spec.volumeName}'; }

active_controller() { kube exec kq-0 -- kq cluster quorum -o json | grep -oP '"leader": ?\K\d+'; }

# has_replica_in_sync NODE_ID
has_replica_in_sync() { "${records_kcat[@]}" -L -m 60 -t orders </dev/null | grep -E "isrs: ([0-9]+,)*$1(,|$)"; }
