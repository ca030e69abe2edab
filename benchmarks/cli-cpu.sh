#!/usr/bin/env bash
# Measures the CPU time (user + system) of `kq topics --list` against a node with one topic, with and without the class archive.
# Other load on the machine raises the result, because caches and hyper-threads are shared.
#
#   benchmarks/cli-cpu.sh [CALLS]        default: 10; KQ_JAVA_HOME chooses the Java
#
# Uses the distribution of this checkout (deploy/target/kq-<version>) and makes its class archives if there are none.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
calls=${1:-10}
# shellcheck source=one-node.sh
. "$root/benchmarks/one-node.sh"
[[ -f $home/lib/cli.jsa ]] || "$home/lib/make-archives"
start_node
"$home/bin/kq" topics --create --topic t --partitions 1 >"$work/out"

measure() { # measure WHAT: one row of figures
  local call
  TIMEFORMAT='%R %U %S'
  for ((call = 0; call < calls; call++)); do
    { time "$home/bin/kq" topics --list >"$work/out"; } 2>&1 | awk '{print $2 + $3, $1}'
    [[ $(<"$work/out") == t ]] || { echo "error: the command did not list the topic" >&2 && exit 1; }
  done >"$work/times"
  sort -n "$work/times" | awk -v what="$1" '
    {cpu[NR] = $1; sum += $1; wall += $2}
    END {printf "%-22s CPU s: min %.2f  median %.2f  mean %.2f  max %.2f    wall s: mean %.2f\n",
      what, cpu[1], cpu[int((NR + 1) / 2)], sum / NR, cpu[NR], wall / NR}'
}

echo "kq topics --list, $calls calls, Java $kq_version, $(nproc) processors, load $(cut -d ' ' -f 1 /proc/loadavg 2>/dev/null)"
measure "with class archive"
KQ_CLI_OPTS="-Xshare:off" measure "without class archive"
