#!/usr/bin/env bash
# Writes why the JVM is ending a node to the node's standard error and log file. The JVM runs this itself (see bin/kq):
# when the heap is exhausted or it crashes, no Java code runs any more, and its own report goes to standard output only.
#
# Usage: log-fatal-error.sh out-of-memory|crash PID
kind=$1 pid=$2

if [[ $kind == out-of-memory ]]; then
  reason=OUT_OF_MEMORY
  cause="java.lang.OutOfMemoryError: the JVM ran out of heap or metaspace"
  next="give the node more heap, such as KQ_HEAP_OPTS=-Xmx2g; see docs/reference/limits.md"
else
  reason=JVM_CRASH
  report="where -XX:ErrorFile names"
  for directory in /tmp "$PWD"; do
    if [[ -f $directory/hs_err_pid$pid.log ]]; then report=$directory/hs_err_pid$pid.log; fi
  done
  cause="the JVM crashed; its report is at $report"
  next="read that report, and attach it to a bug report"
fi
printf 'error: the node exits: %s. [%s]\n  next: %s\n' "$cause" "$reason" "$next" >&2

# A settings file may name the log directory, so the open files of the process know better than the environment.
log=${KQ_LOG_DIR:+$KQ_LOG_DIR/kq.log}
while IFS= read -r open; do
  if [[ $open == */kq.log ]]; then log=$open; fi
done < <(readlink "/proc/$pid/fd"/* 2>/dev/null)
[[ -f $log ]] || exit 0

export TZ=UTC
printf -v now '%(%Y-%m-%dT%H:%M:%S)T' -1 2>/dev/null || now=$(date +%Y-%m-%dT%H:%M:%S)
read -r -n 1 first <"$log"
if [[ $first == '{' ]]; then
  cause=${cause//\\/\\\\}
  printf '{"time":"%sZ","level":"ERROR","logger":"JVM","message":"Exiting: %s"}\n' "$now" "${cause//\"/\\\"}" >>"$log"
else
  printf '%s.000Z ERROR JVM Exiting: %s\n' "$now" "$cause" >>"$log"
fi
