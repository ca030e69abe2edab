# shellcheck shell=bash disable=SC2154 # of compare.sh, which sources this
# The page cache as on a machine that has run for a day. A virtual machine gets memory that it has not used for a while from its host
# page by page, which may cost more than the writing that is to be measured, and would make both products look alike.
hold_memory() { # hold_memory JAVA CLASS_PATH: from now on, until this script ends
  "$1" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData --enable-native-access=ALL-UNNAMED \
    -cp "$2" io.kq.benchmark.compare.FullMemory "$work" < /dev/null > /dev/null &
  holder=$!
  disown
  full_memory
}

deleted() { # until the files of deleted topics are gone, a minute at most: that keeps the disk busy, and frees memory
  local i before after
  after=$(df -m --output=used "$work" | tail -n 1)
  for ((i = 0; i < 200; i++)); do
    sleep 0.3
    before=$after after=$(df -m --output=used "$work" | tail -n 1)
    if ((after >= before)) && [[ ! $(find "$work" -maxdepth 4 -type d -name '*delete*' -print -quit 2> /dev/null) ]]; then return 0; fi
  done
  echo "warning: files of deleted topics are still in $work" >&2
}

full_memory() { # until the disk rests, and nearly all memory holds clean pages: who writes takes them over
  deleted
  sync -f "$work" # what the other product left to the disk is not this one's to wait for
  [[ ${holder:-} ]] || return 0
  touch "$work/fill"
  while [[ -e $work/fill ]]; do
    if ! kill -0 "$holder" 2> /dev/null; then
      echo "warning: memory cannot be kept full; on a virtual machine, write results may include page faults on the host" >&2
      holder=''
      return 0
    fi
    sleep 0.1
  done
}
