# shellcheck shell=bash
# Installs the clients of run.sh, which sources it. A client that is installed needs no network.
: "${here:?}" "${tools:?}"

from_debian() { # from_debian PACKAGE...
  local install=(env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends "$@")
  [[ $(dpkg-query -W -f '${db:Status-Status}\n' "$@" | grep -cx installed) -eq $# ]] ||
    "${install[@]}" || { apt-get update -qq && "${install[@]}"; }
}
from_maven() { # from_maven GROUP ARTIFACT VERSION CLASS: leaves the jars and the compiled class in $tools/ARTIFACT-VERSION
  local directory=$tools/$2-$3
  local class=$directory/$4.class
  [[ -f $class ]] || mvn -B -q -f "$here/pom.xml" dependency:copy-dependencies \
    -Dclient.group="$1" -Dclient.artifact="$2" -Dclient.version="$3" -DoutputDirectory="$directory" || return
  [[ $class -nt $here/$4.java && $class -nt $here/Lines.java ]] ||
    javac --release 17 -proc:none -cp "$directory/*" -d "$directory" "$here/$4.java" "$here/Lines.java"
}
from_conda_forge() { # from_conda_forge DIRECTORY PROGRAM PACKAGE...
  [[ -x $1/bin/$2 ]] || micromamba create -q -y -p "$1" --override-channels -c conda-forge "${@:3}"
}
from_npm() {
  local directory=$tools/node
  mkdir -p "$directory" && cp "$here"/{package.json,package-lock.json,.npmrc,*.mjs} "$directory" || return
  cmp -s "$here/package-lock.json" "$directory/installed" ||
    { npm ci --silent --ignore-scripts --prefix "$directory" && cp "$here/package-lock.json" "$directory/installed"; }
}
build_sarama() {
  from_debian golang-go golang-github-shopify-sarama-dev &&
    GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$tools/go-cache go build -o "$tools/sarama" "$here/sarama_client.go"
}
