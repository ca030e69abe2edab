# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# kq's nodes, as its distribution starts them.
kq_configure() { # kq_configure ID COUNT
  local id peers='' addresses=''
  for ((id = 0; id < $2; id++)); do
    peers+="${peers:+,}$id@127.0.0.1:$(port "$id" 2)"
    addresses+="${addresses:+,}127.0.0.1:$(port "$id")"
  done
  boot[kq]=$addresses
  cat > "$work/kq-$1/kq.properties" << END
node.id=$1
data.dirs=$work/kq-$1/data
listeners=127.0.0.1:$(port "$1")
metadata.listener=127.0.0.1:$(port "$1" 1)
node.listener=127.0.0.1:$(port "$1" 2)
admin.listener=127.0.0.1:$(port "$1" 3)
metadata.peers=$peers
flush=$([[ $kind == fsync ]] && echo fsync || echo os)
END
}

kq_node() { # kq_node ID
  KQ_LOG_DIR=$work/kq-$1/logs KQ_HEAP_OPTS="-Xms$HEAP -Xmx$HEAP" exec "$KQ" server start --config "$work/kq-$1/kq.properties"
}

kq_topics() { "$KQ" topics -b "${boot[kq]}" --list; }
