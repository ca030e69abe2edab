# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# Servers of NATS JetStream, with streams in files.
nats_name() { nats-server --version | sed 's/.*v/NATS /'; }

nats_build() {
  command -v nats-server > /dev/null || refuse "nats-server is not on the PATH" "install one (Debian: apt-get install nats-server)"
  build_adapter nats NatsProduct
}

nats_configure() { # nats_configure ID COUNT
  local id routes='' addresses=''
  for ((id = 0; id < $2; id++)); do
    routes+="${routes:+,}nats://127.0.0.1:$(port "$id" 101)"
    addresses+="${addresses:+,}nats://127.0.0.1:$(port "$id" 100)"
  done
  boot[nats]=$addresses
  cat > "$work/nats-$1/server.conf" << END
server_name: "$1"
listen: "127.0.0.1:$(port "$1" 100)"
jetstream { store_dir: "$work/nats-$1/data" }
cluster { name: beside, listen: "127.0.0.1:$(port "$1" 101)", routes: [$routes] }
END
}

nats_node() { exec nats-server -c "$work/nats-$1/server.conf"; }
