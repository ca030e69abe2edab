# shellcheck shell=bash
# Sizes a node's JVM by its machine; sourced by bin/kq. It runs no other program, because the image has few.
#
# kq_size_node ROOT OPTION... sets the array kq_sizing. ROOT precedes /proc and /sys. The options are the user's, which
# follow kq_sizing on the command line and so override it.

# kq_has_huge_pages ROOT: whether the kernel offers transparent huge pages of 2 MiB. With 64 KiB base pages they have
# 512 MiB, and the first one would fill a small container.
kq_has_huge_pages() {
  local mode bytes settings=$1/sys/kernel/mm/transparent_hugepage
  read -r mode <"$settings/enabled" && read -r bytes <"$settings/hpage_pmd_size" &&
    [[ $mode != *'[never]'* && $bytes == 2097152 ]]
} 2>/dev/null

# Prints a JVM size such as 2g in MiB, or 0.
kq_mib() {
  if ! [[ $1 =~ ^([1-9][0-9]{0,15})([kKmMgGtT]?)$ ]]; then echo 0 && return; fi
  local number=${BASH_REMATCH[1]}
  case ${BASH_REMATCH[2]} in
    [tT]) echo $((number << 20)) ;;
    [gG]) echo $((number << 10)) ;;
    [mM]) echo "$number" ;;
    [kK]) echo $((number >> 10)) ;;
    *) echo $((number >> 20)) ;;
  esac
}

# Lowers the caller's `memory` and `processors` to the limits of one cgroup directory, of either version. Sets its
# `memory_limit` if a cgroup limits the memory.
kq_apply_cgroup() {
  local bytes='' quota='' period='' number='^[1-9][0-9]{0,15}$'
  read -r bytes <"$1/memory.max" || read -r bytes <"$1/memory.limit_in_bytes"
  read -r quota period <"$1/cpu.max" || { read -r quota <"$1/cpu.cfs_quota_us" && read -r period <"$1/cpu.cfs_period_us"; }
  if [[ $bytes =~ $number ]] && ((bytes >> 20 < memory)); then memory=$((bytes >> 20)) memory_limit=$((bytes >> 20)); fi
  if [[ $quota =~ $number && $period =~ $number ]] && ((quota < processors * period)); then
    processors=$(((quota + period - 1) / period))
  fi
}

# Lowers the caller's `processors`, or sets it if it is 0, to the length of a list such as 0-3,8.
kq_apply_cpu_list() {
  local range count=0
  for range in ${1//,/ }; do count=$((count + ${range#*-} - ${range%-*} + 1)); done
  if ((count > 0 && (processors == 0 || count < processors))); then processors=$count; fi
}

# Sets the caller's `memory` in MiB and `processors`. They stay 0 on other systems than Linux.
kq_measure_machine() {
  local name value controllers path
  while read -r name value _; do
    if [[ $name == MemTotal: ]]; then memory=$((value >> 10)) && break; fi
  done <"$1/proc/meminfo"
  while read -r name value; do
    if [[ $name == Cpus_allowed_list: ]]; then kq_apply_cpu_list "$value"; fi
  done <<<"$(<"$1/proc/self/status")"
  # That list can include all processors that a virtual machine could add.
  if read -r value <"$1/sys/devices/system/cpu/online"; then kq_apply_cpu_list "$value"; fi
  while IFS=: read -r _ controllers path; do
    # Any ancestor may have the limit, and a container may see its own cgroup as the root.
    path=${path%/}/
    while [[ $path == */* ]]; do
      path=${path%/*}
      kq_apply_cgroup "$1/sys/fs/cgroup/$controllers$path"
    done
  done <"$1/proc/self/cgroup"
} 2>/dev/null

kq_size_node() {
  local memory=0 memory_limit=0 processors=0 heap=0 percent=25 option usable young arenas netty
  kq_sizing=()
  if [[ -r $1/proc/self/status ]]; then kq_measure_machine "$1"; fi
  for option in "${@:2}"; do
    case $option in
      -Xmx*) heap=$(kq_mib "${option#-Xmx}") ;;
      -XX:MaxHeapSize=*) heap=$(kq_mib "${option#*=}") ;;
      -XX:MaxRAM=*) memory=$(kq_mib "${option#*=}") memory_limit=0 ;;
      -XX:-UseContainerSupport) memory_limit=0 ;;
      -XX:MaxRAMPercentage=*) [[ $option =~ =([1-9][0-9]*) ]] && percent=${BASH_REMATCH[1]} ;;
      -XX:ActiveProcessorCount=*) [[ $option =~ =([1-9][0-9]*) ]] && processors=${BASH_REMATCH[1]} ;;
    esac
  done
  ((memory > 0 && processors > 0)) || return 0
  # On a kernel without cgroup v1, a JVM without the fix of JDK-8346874 misses the limit and uses the host's memory.
  if ((heap == 0 && memory_limit > 0)); then kq_sizing+=("-XX:MaxRAM=${memory_limit}m"); fi
  ((heap > 0)) || heap=$((memory * percent / 100))

  # A container without a CPU limit sees all processors of its host, and every pool would have threads for them.
  usable=$((memory < 512 ? 2 : memory / 256))
  if ((processors > usable)); then
    processors=$usable
    kq_sizing+=("-Dkq.processors.max=$usable" "-XX:CICompilerCount=$((usable < 8 ? 2 : 4))")
    [[ $* == *GCThreads=* ]] || kq_sizing+=("-XX:ParallelGCThreads=$((usable <= 8 ? usable : 8 + (usable - 8) * 5 / 8))")
    for netty in io.netty org.apache.ratis.thirdparty.io.netty; do kq_sizing+=("-D$netty.availableProcessors=$usable"); done
  fi

  # The values in jvm/server suit a small node. More threads make more garbage, and contend for the arenas.
  young=$((heap / 8 < processors * 32 ? heap / 8 : processors * 32))
  arenas=$((heap / 256 < processors / 2 ? heap / 256 : processors / 2))
  if ((young > 72)); then kq_sizing+=("-XX:MaxNewSize=${young}m"); fi
  if ((arenas > 2)); then kq_sizing+=("-Dio.netty.allocator.numDirectArenas=$arenas"); fi
}
