# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# Nodes of the bare log, io.kq.benchmark.bare: what the machine itself can do.
bare_name() { echo "a bare log"; }

bare_build() {
  class_path[bare]=$probes/classes:$probes/lib/*
  program[bare]=io.kq.benchmark.bare.BareProduct
}

bare_configure() { # bare_configure ID COUNT
  local id ports=''
  for ((id = 0; id < $2; id++)); do ports+="${ports:+,}$(port "$id" 200)"; done
  boot[bare]=$ports
}

bare_node() { # bare_node ID
  local others
  mapfile -t others < <(tr , '\n' <<< "${boot[bare]}" | grep -vx "$(port "$1" 200)")
  exec "$JAVA" "-Xms$HEAP" "-Xmx$HEAP" -cp "${class_path[bare]}" io.kq.benchmark.bare.BareNode \
    "$(port "$1" 200)" "$work/bare-$1/data" "${others[@]}"
}
