#!/usr/bin/env bash
# Writes what ReleasedApiTest and protocol/buf-lint.sh compare this checkout with: the signatures of a release's Java API, and
# the descriptors of its .proto files. It builds the release from git history; run it once for each release.
#
#   system-tests/release/write-signatures.sh VERSION
set -euo pipefail
shopt -s nullglob
# shellcheck source=system-tests/release/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"
choose_release "${1-}"
resources=$root/system-tests/src/test/resources/release

tree=$(build_release deploy)
if [[ $1 != 0.1.0 ]]; then build_release embedded >/dev/null; fi
jars=("$tree"/deploy/target/kq-[0-9]*/lib/*.jar "$tree"/{,broker-node/}embedded/target/kq-*.jar)
own=()
for jar in "${jars[@]}"; do
  if [[ ${jar##*/} == kq-* ]]; then own+=("$jar"); fi
done
# KqExtension implements JUnit's interfaces.
mvn -B -ntp -q -N -f "$root/pom.xml" dependency:copy-dependencies -DincludeGroupIds=org.junit "-DoutputDirectory=$tree/junit"
class_path=$(IFS=: && echo "${jars[*]}:$tree/junit/*")
java -cp "$class_path" "$root/system-tests/src/test/java/io/kq/system/release/ApiSignatures.java" \
  "$resources/api-types.txt" "$resources/api-$release_commit.txt.gz" "${own[@]}"

cd "$tree/protocol"
"$root/protocol/buf.sh" build src/main/proto --path src/main/proto/kq/v1 --exclude-source-info \
  -o "$root/protocol/released/$release_commit.binpb"
