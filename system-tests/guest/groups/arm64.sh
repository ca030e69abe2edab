# shellcheck shell=bash disable=SC2034,SC2154 # lib/phases.sh shares the variables
# Runs the distribution on Debian's Java for arm64, under qemu-user. It needs no guest.

# shellcheck source=../lib/debian.sh
. "$suite/lib/debian.sh"

phases=(java node)
codecs=(none gzip snappy lz4 zstd)
arm=$home/arm64

# Nothing is registered in binfmt_misc: bin/java is a script that starts the emulator.
phase_java() {
  local package link java_home=$arm/files/usr/lib/jvm/java-25-openjdk-arm64
  step "Install the emulator and Java"
  dpkg-query --status qemu-user-static kcat >/dev/null 2>&1 ||
    apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends qemu-user-static kcat
  private_apt "$arm/apt" trixie arm64 update
  private_apt "$arm/apt" trixie arm64 install -y --download-only --no-install-recommends openjdk-25-jre-headless
  rm -rf "$arm/files"
  for package in "$arm"/apt/cache/archives/*.deb; do dpkg-deb -x "$package" "$arm/files"; done
  # No package creates the link that leads to the dynamic loader.
  ln -s usr/lib "$arm/files/lib"
  # Absolute links would lead to the host's files.
  find "$arm/files" -type l -lname '/*' | while read -r link; do ln -sfnr "$arm/files$(readlink "$link")" "$link"; done

  install -D -m 644 "$java_home/release" "$arm/java/release"
  printf '#!/bin/sh\nexec qemu-aarch64-static -cpu neoverse-n1 -L "%s" "%s" "$@"\n' "$arm/files" "$java_home/bin/java" |
    install -D /dev/stdin "$arm/java/bin/java"
  "$arm/java/bin/java" -XshowSettings:properties -version 2>&1 | grep -E 'os.arch = aarch64|java.version =' | tee "$state/java"
  grep -q aarch64 "$state/java"
}

start_node() {
  local listener options=(--override node.id=0 --override "data.dirs=$state/data")
  for listener in listeners {metadata,node,admin}.listener; do options+=(--override "$listener=127.0.0.1:$(port "$listener")"); done
  step "Start a node"
  : >"$state/node.out"
  "$kq" server start "${options[@]}" >>"$state/node.out" 2>>"$state/logs/node.log" &
  node=$!
  within 300 grep ' ready ' "$state/node.out"
}

stop_node() {
  local code=0
  step "Stop the node"
  kill "$node"
  wait "$node" || code=$?
  node=''
  ((code == 143)) || fail "the exit code is $code instead of 143"
}

# Long enough for a client to compress it.
record() { printf '%s-%s-%0200d\n' "$1" "$2" 0; }

read_back() {
  step "Read with kcat and kq"
  timeout 300 kcat -C -e -q -m 60 -b "$KQ_BOOTSTRAP_SERVER" -t codecs | diff "$state/expected" -
  "$kq" consume --topic codecs --from-beginning --until-end | diff "$state/expected" -
}

phase_node() {
  local codec library
  kq=$checkout/deploy/target/kq-$version/bin/kq node=''
  KQ_BOOTSTRAP_SERVER=127.0.0.1:$(port listeners)
  export KQ_BOOTSTRAP_SERVER KQ_JAVA_HOME=$arm/java KQ_JVM_OPTS=$quick_jvm KQ_CLI_OPTS=$quick_jvm KQ_REQUEST_TIMEOUT=2m
  trap '[[ -z $node ]] || kill -KILL "$node"' EXIT
  rm -rf "$state"/{data,expected}
  start_node
  "$kq" topics --create --topic codecs --partitions 1
  for codec in "${codecs[@]}"; do
    step "Write with $codec"
    record kcat "$codec" | tee -a "$state/expected" | kcat -P -m 60 -b "$KQ_BOOTSTRAP_SERVER" -t codecs -X "compression.codec=$codec"
    record kq "$codec" | tee -a "$state/expected" | "$kq" produce --topic codecs --compression-codec "$codec"
  done
  read_back

  step "The node has loaded its native libraries"
  for library in rocksdb netty zstd snappy lz4; do grep -m 1 -o "[^/]*${library}[^/]*\.so" "/proc/$node/maps"; done
  stop_node
  start_node
  read_back
  stop_node
}
