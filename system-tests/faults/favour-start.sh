#!/usr/bin/env bash
# favour-start.sh COMMAND...: runs a node with a higher priority until it is ready. Needs root, and a file as standard output.
# A node starts on one thread. On saturated cores, that thread gets a tenth of a core beside those of the other nodes and clients.
usual=$(nice)
(
  while [[ -e /proc/$$/fd/1 && ! -s /proc/$$/fd/1 ]]; do sleep 0.3; done
  cd "/proc/$$/task" && renice "$usual" -p [0-9]*
) &> /dev/null &
exec nice -n -7 "$@"
