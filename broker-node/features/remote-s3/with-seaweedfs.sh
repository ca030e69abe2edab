#!/usr/bin/env bash
# Runs a command beside a new SeaweedFS server on loopback, and stops the server afterwards.
#
#   broker-node/features/remote-s3/with-seaweedfs.sh COMMAND...
#
# The command finds an empty bucket through KQ_TEST_S3_ENDPOINT, KQ_TEST_S3_BUCKET,
# KQ_TEST_S3_ACCESS_KEY and KQ_TEST_S3_SECRET_KEY. KQ_TEST_S3_PID is the server's process.
#
# Needs curl and python3. Unless weed is on the PATH, micromamba installs it from conda-forge into
# KQ_SEAWEEDFS_HOME (default: ~/.cache/kq/seaweedfs).
set -euo pipefail

if [ $# -eq 0 ]; then
  echo "usage: $0 COMMAND..." >&2
  exit 2
fi

home=${KQ_SEAWEEDFS_HOME:-${XDG_CACHE_HOME:-$HOME/.cache}/kq/seaweedfs}
weed=$(command -v weed || echo "$home/bin/weed")
if [ ! -x "$weed" ]; then
  micromamba create --quiet --yes --prefix "$home" --channel conda-forge seaweedfs=4.18
fi

work=$(mktemp -d)
server=
trap '[ -z "$server" ] || { kill -KILL "$server"; wait "$server"; } 2>/dev/null || true; rm -rf "$work"' EXIT

read -r -a ports < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(8)]
print(*(each.getsockname()[1] for each in sockets))')

export KQ_TEST_S3_ENDPOINT=http://127.0.0.1:${ports[6]} KQ_TEST_S3_BUCKET=kq-test
export KQ_TEST_S3_ACCESS_KEY=test-access-key KQ_TEST_S3_SECRET_KEY=test-secret-key
cat > "$work/s3.json" <<JSON
{"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
  "credentials": [{"accessKey": "$KQ_TEST_S3_ACCESS_KEY", "secretKey": "$KQ_TEST_S3_SECRET_KEY"}]}]}
JSON

# By default it listens on the outside address, opens an Iceberg port and sends telemetry.
mkdir "$work/data"
(cd "$work" && exec "$weed" server -dir=data -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \
  -master.port="${ports[0]}" -master.port.grpc="${ports[1]}" \
  -volume.port="${ports[2]}" -volume.port.grpc="${ports[3]}" \
  -filer.port="${ports[4]}" -filer.port.grpc="${ports[5]}" \
  -s3 -s3.port="${ports[6]}" -s3.port.grpc="${ports[7]}" -s3.port.iceberg=0 -s3.config=s3.json \
  -filer.localSocket=filer.sock -s3.localSocket=s3.sock \
  -master.volumeSizeLimitMB=256 -volume.max=50) > "$work/weed.log" 2>&1 &
server=$!
export KQ_TEST_S3_PID=$server

request() {
  curl --silent --fail --output /dev/null --max-time 10 --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --user "$KQ_TEST_S3_ACCESS_KEY:$KQ_TEST_S3_SECRET_KEY" \
    --request "$1" "$KQ_TEST_S3_ENDPOINT/$KQ_TEST_S3_BUCKET$2" "${@:3}"
}

# The S3 port responds before a volume server can take data.
deadline=$((SECONDS + 60))
until { request PUT '' || true; } && request PUT /probe --data-binary x && request DELETE /probe; do
  if [ "$SECONDS" -ge "$deadline" ] || ! kill -0 "$server" 2>/dev/null; then
    echo "SeaweedFS did not start:" >&2
    tail -n 20 "$work/weed.log" >&2
    exit 1
  fi
  sleep 0.5
done

"$@"
