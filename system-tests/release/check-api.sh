#!/usr/bin/env bash
# Fails if a program written against the release's Java API would not compile or link against this checkout.
# api-types.txt says which types are that API. Run it after `mvn package`; for the environment see common.sh.
#
#   system-tests/release/check-api.sh      exit code 0: compatible, 1: incompatible, 2: not checked
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=system-tests/release/common.sh
. "$here/common.sh"

japicmp_version=0.23.1
japicmp=$cache/japicmp-$japicmp_version-jar-with-dependencies.jar
if [[ ! -f $japicmp ]]; then
  mvn -B -ntp -q -N -f "$root/pom.xml" dependency:copy "-DoutputDirectory=$cache" \
    "-Dartifact=com.github.siom79.japicmp:japicmp:$japicmp_version:jar:jar-with-dependencies" >&2 ||
    refuse "japicmp $japicmp_version could not be downloaded" "check that Maven reaches its repository"
fi

join() {
  local IFS=$1
  echo "${*:2}"
}

shopt -s nullglob
if [[ -n ${KQ_RELEASE_HOME-} ]]; then
  old=("$KQ_RELEASE_HOME"/lib/kq-{runtime,protocol,client}-[0-9]*.jar)
else
  tree=$(build_release client)
  old=("$tree"/{runtime,protocol,client}/target/kq-*[0-9].jar)
fi
((${#old[@]} == 3)) || refuse "the release's runtime, protocol and client jars were not found" "correct or unset KQ_RELEASE_HOME"
new=("$root"/deploy/target/kq-[0-9]*/lib/kq-{runtime,protocol,client}-[0-9]*.jar)
((${#new[@]} == 3)) || refuse "deploy/target does not hold exactly one distribution" "mvn -DskipTests -pl deploy -am clean package"

# Supertypes from libraries (protobuf, gRPC) are resolved against this checkout's versions on both sides.
# kq's own jars are on the class paths for supertypes that are not part of the API.
libraries=()
for jar in "${new[0]%/*}"/*.jar; do
  [[ ${jar##*/} == kq-* ]] || libraries+=("$jar")
done
mapfile -t types < <(grep -v -e '^#' -e '^$' "$here/api-types.txt")

# protoc adds a method to a message's OrBuilder interface for every new field. Only the message and its builder implement
# that interface, and their methods are compared.
if report=$(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$japicmp" \
  --old "$(join ';' "${old[@]}")" --new "$(join ';' "${new[@]}")" \
  --old-classpath "$(join : "${old[@]}" "${libraries[@]}")" --new-classpath "$(join : "${new[@]}" "${libraries[@]}")" \
  --include "$(join ';' "${types[@]}")" --include-exclusively --exclude 'io.kq.v1.*OrBuilder#*();io.kq.v1.*OrBuilder#*(*);io.kq.v1.*OrBuilder#*(*,*)' -a protected --only-modified \
  --error-on-binary-incompatibility --error-on-source-incompatibility 2>&1); then
  echo "ok   the Java API is compatible with release $release_commit"
else
  # japicmp marks binary incompatibilities with "!" and source incompatibilities with "*".
  grep -E '^\s*(---|\+\+\+|\*\*\*)[!*] |^E: ' <<<"$report" || echo "$report"
  echo "FAIL the Java API is not compatible with release $release_commit"
  exit 1
fi
