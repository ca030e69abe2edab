# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# kq's nodes, as its distribution starts them: those of this build, and those of the distribution given with --baseline.
configure_distribution() { # configure_distribution PRODUCT PORT_OFFSET ID COUNT
  local id peers='' addresses=''
  for ((id = 0; id < $4; id++)); do
    peers+="${peers:+,}$id@127.0.0.1:$(port "$id" $(($2 + 2)))"
    addresses+="${addresses:+,}127.0.0.1:$(port "$id" "$2")"
  done
  boot[$1]=$addresses
  cat > "$work/$1-$3/kq.properties" << END
node.id=$3
data.dirs=$work/$1-$3/data
listeners=127.0.0.1:$(port "$3" "$2")
metadata.listener=127.0.0.1:$(port "$3" $(($2 + 1)))
node.listener=127.0.0.1:$(port "$3" $(($2 + 2)))
admin.listener=127.0.0.1:$(port "$3" $(($2 + 3)))
metadata.peers=$peers
flush=$([[ $kind == fsync ]] && echo fsync || echo os)
END
  if [[ ${COMPARE_TLS_CA:-} ]]; then kq_tls_settings "$3" >> "$work/$1-$3/kq.properties"; fi
}

run_distribution() { # run_distribution PRODUCT LAUNCHER ID
  KQ_LOG_DIR=$work/$1-$3/logs KQ_HEAP_OPTS="-Xms$HEAP -Xmx$HEAP" exec "$2" server start --config "$work/$1-$3/kq.properties"
}

kq_configure() { configure_distribution kq 0 "$@"; }
kq_node() { run_distribution kq "$KQ" "$1"; }
kq_topics() { "$KQ" topics -b "${boot[kq]}" --list; }

baseline_name() { echo "the distribution ${baseline##*/}"; }

baseline_build() { # its client jars precede those of this build
  [[ -x $baseline/bin/kq ]] || refuse "$baseline is not a kq distribution" "name the directory that contains bin/kq"
  make_archives "$baseline"
  class_path[baseline]=$(printf '%s:' "$baseline"/lib/kq-{client,protocol,runtime}-*.jar)${class_path[kq]}
  program[baseline]=${program[kq]}
}

baseline_configure() { configure_distribution baseline 100 "$@"; }
baseline_node() { run_distribution baseline "$baseline/bin/kq" "$1"; }
baseline_topics() { "$baseline/bin/kq" topics -b "${boot[baseline]}" --list; }
