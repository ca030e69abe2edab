# shellcheck shell=bash disable=SC2154 # of compare.sh, which sources this
# The page cache as on a machine that has run for a day. A virtual machine gets memory that it has not used for a while from its host
# page by page, which may cost more than the writing that is to be measured, and would make both products look alike.
read_to=0 # MiB of the file, from where the next pages are read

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

full_memory() { # has nearly all memory hold clean pages of a file larger than it: who writes takes them over
  local file=$work/pages size piece=512 i
  size=$(awk '/^MemTotal/ { print int($2 / 1024) }' /proc/meminfo)
  deleted
  sync -f "$work" # what the other product left to the disk is not this one's to wait for
  [[ ! ${quick:-} ]] || return 0 # where it matters, it takes a quarter of a minute each time
  truncate -s "${size}M" "$file" # holes come into the page cache like anything else, and not from the disk
  for ((i = 0; i < size / piece; i++)); do
    (($(awk '/^MemFree/ { print int($2 / 1024) }' /proc/meminfo) > 600)) || return 0
    dd if="$file" of=/dev/null bs=1M skip="$read_to" count="$piece" status=none
    read_to=$(((read_to + piece) % (size - piece)))
  done
}
