# shellcheck shell=bash
# The two clusters of run.sh, which sources it. Each starts at its first use. A use_ function points kq's commands at its
# cluster, and sets data_directory to that of a node with a replica of every partition.
: "${work:?}"
export CERTS=$work/certs
pids=()
plaintext_port=
secured_port=

start_in_background() { # start_in_background LOG ARGUMENT...: runs kq, and waits until it is ready
  "$KQ" "${@:2}" >"$1" 2>&1 &
  local pid=$! deadline=$((SECONDS + 300))
  pids+=("$pid")
  until grep -qsE ' ready (in |cluster=)' "$1"; do
    if ! kill -0 "$pid" 2>/dev/null || ((SECONDS > deadline)); then
      say "error: kq $2 did not become ready: $(cat "$1")"
      exit 1
    fi
    sleep 0.1
  done
}
stop_clusters() {
  ((${#pids[@]} == 0)) || { kill "${pids[@]}"; wait "${pids[@]}"; } 2>/dev/null
}
has_no_logged_error() {
  ! grep -r --include=kq.log -A 5 -w ERROR "$work" >&2
}

use_plaintext_cluster() {
  unset KQ_TLS_CA KQ_TLS_CERT KQ_TLS_KEY
  if [[ -z $plaintext_port ]]; then
    plaintext_port=$(free_base 30) || exit 1
    start_in_background "$work/plaintext.out" dev --data "$work/plaintext" --brokers 3 --port-base "$plaintext_port" \
      --override group.initial.rebalance.delay.ms=0
  fi
  export KQ_BOOTSTRAP_SERVER=127.0.0.1:$plaintext_port data_directory=$work/plaintext/node-0
}

use_secured_cluster() {
  local is_running=$secured_port
  [[ $is_running ]] || start_secured_node
  export KQ_BOOTSTRAP_SERVER=127.0.0.1:$secured_port data_directory=$work/secured/data
  export KQ_TLS_CA=$CERTS/ca.pem KQ_TLS_CERT=$CERTS/client-admin.pem KQ_TLS_KEY=$CERTS/client-admin.key
  [[ $is_running ]] || quietly admit_alice || exit 1
}
start_secured_node() {
  secured_port=$(free_base 4) && quietly "$KQ" certs dev --dir "$CERTS" --nodes 1 --client admin --client alice --token alice ||
    exit 1
  cat >"$work/secured.properties" <<END
node.id=0
data.dirs=$work/secured/data
logging.directory=$work/secured/logs
listeners=127.0.0.1:$secured_port
metadata.listener=127.0.0.1:$((secured_port + 1))
node.listener=127.0.0.1:$((secured_port + 2))
admin.listener=127.0.0.1:$((secured_port + 3))
tls.ca=$CERTS/ca.pem
tls.cert=$CERTS/node-0.pem
tls.key=$CERTS/node-0.key
tls.client.auth=requested
auth.password.enabled=true
auth.jwks.file=$CERTS/jwks.json
auth.jwt.issuer=kq-test-authority
auth.jwt.audience=kq
authorization.enabled=true
super.users=User:admin
group.initial.rebalance.delay.ms=0
END
  start_in_background "$work/secured.out" server start --config "$work/secured.properties"
}
admit_alice() {
  "$KQ" configs --alter --user alice --add-config 'SCRAM-SHA-256=[password=secret],SCRAM-SHA-512=[password=secret]' &&
    "$KQ" acls --add --allow-principal User:alice --producer --consumer --topic alice- --group alice- \
      --resource-pattern-type prefixed
}
