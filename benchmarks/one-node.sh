# shellcheck shell=bash disable=SC2034,SC2154 # of the scripts that source this, which set root
# One node of the distribution of this checkout, in a directory that goes when the script ends.
home=
for built in "$root"/deploy/target/kq-*/; do
  if [[ -x ${built}bin/kq ]]; then home=${built%/}; fi
done
if [[ -z $home ]]; then
  printf 'error: no distribution found\n  next: mvn -q -DskipTests -Dfast -pl deploy -am package\n' >&2
  exit 1
fi
# shellcheck source=../deploy/src/main/dist/lib/find-java.sh
. "$home/lib/find-java.sh"
kq_find_java
kq_java_version "$kq_java_home"

work=$(mktemp -d "${TMPDIR:-/tmp}/kq-one-node.XXXXXX")
node=
finish() {
  if [[ -n $node ]]; then kill "$node" 2>/dev/null && wait "$node" 2>/dev/null || true; fi
  rm -rf "$work"
}
trap finish EXIT

start_node() { # with the environment's options; then $node is its process, and commands go to it
  local ready
  cat >"$work/kq.properties" <<END
node.id=0
data.dirs=$work/data
listeners=127.0.0.1:0
node.listener=127.0.0.1:0
metadata.listener=127.0.0.1:0
admin.listener=127.0.0.1:0
END
  KQ_LOG_DIR=$work/logs "$home/bin/kq" server start --config "$work/kq.properties" >"$work/node" 2>"$work/node.err" </dev/null &
  node=$!
  until [[ -s $work/node ]]; do
    kill -0 "$node" 2>/dev/null || { cat "$work/node.err" >&2 && exit 1; }
    sleep 0.1
  done
  ready=$(<"$work/node")
  export KQ_BOOTSTRAP_SERVER=${ready##*client=}
}
