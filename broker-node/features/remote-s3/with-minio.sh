#!/usr/bin/env bash
# Runs a command beside a new MinIO server with TLS on loopback, and stops the server afterwards.
# Unlike SeaweedFS, MinIO enforces the CRC-32C of an upload.
#
#   broker-node/features/remote-s3/with-minio.sh COMMAND...
#
# The command gets the variables of with-seaweedfs.sh, and the server's certificate in KQ_TEST_S3_CA.
#
# Needs curl, openssl and python3. Unless minio is on the PATH, micromamba installs it from conda-forge
# into KQ_MINIO_HOME (default: ~/.cache/kq/minio).
set -euo pipefail

if [ $# -eq 0 ]; then
  echo "usage: $0 COMMAND..." >&2
  exit 2
fi

home=${KQ_MINIO_HOME:-${XDG_CACHE_HOME:-$HOME/.cache}/kq/minio}
minio=$(command -v minio || echo "$home/bin/minio")
if [ ! -x "$minio" ]; then
  micromamba create --quiet --yes --prefix "$home" --channel conda-forge minio-server=2025.01.20.14.49.07
fi

work=$(mktemp -d)
server=
trap '[ -z "$server" ] || { kill -KILL "$server"; wait "$server"; } 2>/dev/null || true; rm -rf "$work"' EXIT

port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
export KQ_TEST_S3_ENDPOINT=https://127.0.0.1:$port KQ_TEST_S3_BUCKET=kq-test KQ_TEST_S3_CA=$work/certs/public.crt
export KQ_TEST_S3_ACCESS_KEY=test-access-key KQ_TEST_S3_SECRET_KEY=test-secret-key

mkdir "$work/data" "$work/certs"
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$work/certs/private.key"
openssl req -x509 -key "$work/certs/private.key" -subj /CN=minio -addext subjectAltName=IP:127.0.0.1 -out "$KQ_TEST_S3_CA"

# By default it asks its makers for updates, and opens a console on the outside address.
env -i HOME="$work" MINIO_UPDATE=off MINIO_BROWSER=off \
  MINIO_ROOT_USER="$KQ_TEST_S3_ACCESS_KEY" MINIO_ROOT_PASSWORD="$KQ_TEST_S3_SECRET_KEY" \
  "$minio" server --quiet --address "127.0.0.1:$port" --certs-dir "$work/certs" "$work/data" > "$work/minio.log" 2>&1 &
server=$!
export KQ_TEST_S3_PID=$server

deadline=$((SECONDS + 60))
until curl --silent --fail --output /dev/null --max-time 10 --noproxy '*' --cacert "$KQ_TEST_S3_CA" \
  --aws-sigv4 aws:amz:us-east-1:s3 --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
  --user "$KQ_TEST_S3_ACCESS_KEY:$KQ_TEST_S3_SECRET_KEY" --request PUT "$KQ_TEST_S3_ENDPOINT/$KQ_TEST_S3_BUCKET"; do
  if [ "$SECONDS" -ge "$deadline" ] || ! kill -0 "$server" 2>/dev/null; then
    echo "MinIO did not start:" >&2
    tail -n 20 "$work/minio.log" >&2
    exit 1
  fi
  sleep 0.5
done

"$@"
