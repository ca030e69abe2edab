# shellcheck shell=bash disable=SC2154 # run.sh, lib/ and groups/kubernetes.sh set the variables
# The suite's namespace, and what it holds besides kq: Secrets, and a pod with kcat.

kube() { kubectl --context "$context" --namespace "$namespace" "$@"; }

# create KIND NAME ARGUMENT...: like `kubectl create`, but it also replaces an object of an earlier attempt.
create() { kube create "$@" --dry-run=client -o yaml | kube apply -f -; }

# Only a namespace that this call has created is recorded, and so removed later.
create_namespace() {
  if [[ ! -s $state/namespace ]]; then
    namespace=kq-test-$(openssl rand -hex 3)
    kube create namespace "$namespace" || return
    echo "$namespace" >"$state/namespace"
  fi
  namespace=$(<"$state/namespace")
  kube label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted >/dev/null &&
    within 120 quietly kube get serviceaccount default
}

remove_namespace() {
  if [[ -s $state/namespace ]]; then
    namespace=$(<"$state/namespace")
    kube delete namespace "$namespace" --ignore-not-found --timeout 15m && rm "$state/namespace"
  fi
}

# The manual's trial certificates.
create_tls_secrets() {
  local n certs=$state/kq-certs
  if [[ ! -d $certs ]]; then
    (cd "$state" && "$kq" certs dev --nodes 5 --host kq --host "kq.$namespace" --host "kq.$namespace.svc" \
      --host "kq.$namespace.svc.cluster.local" --host '*.kq-headless' --host "*.kq-headless.$namespace.svc.cluster.local" >/dev/null)
  fi
  for n in 0 1 2 3 4; do
    create secret generic "kq-$n-tls" --from-file="tls.crt=$certs/node-$n.pem" --from-file="tls.key=$certs/node-$n.key" \
      --from-file="ca.crt=$certs/ca.pem"
  done
}

# The user's password, and kcat's settings with it.
create_client_secrets() {
  [[ -f $state/password ]] || openssl rand -hex 12 | tr -d '\n' | install -m 600 /dev/stdin "$state/password"
  create secret generic shop-kq --from-file="password=$state/password"
  create secret generic client --from-file="ca.crt=$state/kq-certs/ca.pem" --from-file=kcat.conf=/dev/stdin <<END
security.protocol=SASL_SSL
ssl.ca.location=/etc/client/ca.crt
ssl.endpoint.identification.algorithm=https
sasl.mechanism=SCRAM-SHA-512
sasl.username=shop
sasl.password=$(<"$state/password")
END
}

# A keytab (format 2) with one random AES-128 key of kafka/kq@KQ.TEST. A node never contacts a KDC, so there is none.
create_kerberos_secret() {
  if [[ ! -f $state/keytab ]]; then
    {
      printf '\5\2\0\0\0\63\0\2\0\7KQ.TEST\0\5kafka\0\2kq' # the version, the entry's length and the principal
      printf '\0\0\0\1\0\0\0\0\1\0\21\0\20'                # its type, the time, and the key's version, type and length
      openssl rand 16
    } >"$state/keytab"
  fi
  create secret generic kq-kerberos --from-file="keytab=$state/keytab" --from-literal=krb5.conf=$'[libdefaults]\ndefault_realm = KQ.TEST\n'
}

claim_class_archives() {
  kube apply -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: class-archives}
spec: {storageClassName: class-archives, accessModes: [ReadOnlyMany], resources: {requests: {storage: 1Gi}}}
END
}

# Its Secret appears in the pod once the install phase has created it.
start_client() {
  kube apply -f - >/dev/null <<END
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10002, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: kcat
      image: $kcat_image
      command: [sleep, "2147483647"]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: client, mountPath: /etc/client}]
  volumes: [{name: client, secret: {secretName: client, optional: true}}]
END
  kube wait --for=condition=Ready pod/client --timeout 10m >/dev/null
}
