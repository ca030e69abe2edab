# shellcheck shell=bash disable=SC2154 # variables of compare.sh, which sources this
# Clusters whose ports all use TLS 1.3, with the same certificates and cipher suite for both products, and no client certificates.
# COMPARE_TLS_CA tells the nodes' configuration and the clients whether the current case uses TLS.

select_tls() { # select_tls CASE NODES
  unset COMPARE_TLS_CA
  [[ $1 == tls-* ]] || return 0
  certs=$work/certs-$2
  [[ -d $certs ]] || "$KQ" certs dev --dir "$certs" --nodes "$2" --host 127.0.0.1 > "$work/error" 2>&1 ||
    refuse "cannot create certificates: $(< "$work/error")" "check that the JDK has keytool"
  export COMPARE_TLS_CA=$certs/ca.pem
}

kq_tls_settings() { # kq_tls_settings ID
  printf '%s\n' "tls.ca=$COMPARE_TLS_CA" "tls.cert=$certs/node-$1.pem" "tls.key=$certs/node-$1.key"
}

# The cipher suite is the one that kq negotiates. Kafka would choose AES-256, which is slower.
kafka_tls_settings() { # kafka_tls_settings ID
  cat "$certs/node-$1.key" "$certs/node-$1.pem" > "$certs/keystore-$1.pem"
  cat << END
listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
inter.broker.listener.name=SSL
ssl.enabled.protocols=TLSv1.3
ssl.cipher.suites=TLS_AES_128_GCM_SHA256
ssl.keystore.type=PEM
ssl.keystore.location=$certs/keystore-$1.pem
ssl.truststore.type=PEM
ssl.truststore.location=$COMPARE_TLS_CA
END
}

case_tls() { case_write "$@"; } # case_tls PRODUCT NODES RECORD_BYTES BATCHING
