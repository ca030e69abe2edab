#!/usr/bin/env bash
# Makes an OCI image of the distribution: deploy/target/kq-<version>-image.tar. `skopeo copy oci-archive:... docker://...`
# gives it to a registry. No daemon, no base image, no other tool is needed to make it: an image is a few tars and
# three small JSON files. The layer of kq itself has the same bytes from the same distribution.
#
# In it: the modules of this JDK that kq uses, bash for the launcher, the libraries that both are linked to, and kq as it
# is distributed, without machine code for other kinds of machines. It runs as user 10001, with the entry point
# of the Dockerfile's image (container/kq-entrypoint).
#
# Needs Linux x86-64 or arm64 with glibc, a JDK with jlink, and a distribution (deploy/dist.sh). The image is for the
# architecture that it is built on. On Debian and its derivatives it lists the packages that it has files of.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
umask 022

modules=java.logging,java.management,java.naming,java.sql,java.xml
modules+=,jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported
modules+=,java.security.jgss,jdk.security.auth,jdk.security.jgss # Kerberos; a mirror needs the first for any SASL
programs=(bash env grep readlink sleep) # of the launcher, and of preStop in k8s/base/statefulset.yaml
programs+=(cat chmod cp cut hostname mkdir sed tail touch) # of start scripts for Kafka's images

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

# `native` matches the paths under which the libraries below keep their machine code for this architecture.
case $(uname -sm) in
  'Linux x86_64') architecture=amd64 native='(-linux64|_x86_64)\.so$|/[Ll]inux[/-](amd64|x86[_-]64)/' ;;
  'Linux aarch64') architecture=arm64 native='(-linux-aarch64|_aarch_64)\.so$|/[Ll]inux[/-]aarch64/' ;;
  *) refuse "cannot build an image on $(uname -sm)" "build on Linux x86-64 or arm64" ;;
esac

distribution=$(find target -maxdepth 1 -type d -name 'kq-[0-9]*' | head -n 1)
[[ -n $distribution ]] || refuse "there is no distribution to make an image of" "deploy/dist.sh"
version=${distribution#target/kq-}
image=target/kq-$version-image.tar
built=$(sed -n 's:.*<project.build.outputTimestamp>\(.*\)</.*:\1:p' ../pom.xml)

# shellcheck source=src/main/dist/lib/find-java.sh
. src/main/dist/lib/find-java.sh
kq_find_java jlink || refuse "there is no JDK with jlink" "install one, or set KQ_JAVA_HOME"
PATH=$kq_java_home/bin:$PATH

work=$(mktemp -d "$PWD/target/image.XXXXXX")
pid=
finish() {
  if [[ -n $pid ]]; then kill "$pid" 2>/dev/null; fi
  rm -rf "$work"
}
trap finish EXIT
system=$work/system
application=$work/application
layout=$work/layout
mkdir -p "$system"/{etc,opt,tmp,usr/bin} "$layout/blobs/sha256"

# --- What is in it

container/stage.sh "$distribution" "$application"

# Machine code for other kinds of machines is more than half of the distribution.
for library in rocksdbjni zstd-jni snappy-java lz4-java ratis-thirdparty-misc; do
  jar=$(find "$application/opt/kq/lib" -name "$library-[0-9]*.jar")
  mkdir -p "$work/jars/$library"
  (
    cd "$work/jars/$library"
    jar --extract --file "$jar"
    find . -type f \( -name '*.so' -o -name '*.a' -o -name '*.dll' -o -name '*.dylib' -o -name '*.jnilib' \) >"$work/native"
    grep -qE "$native" "$work/native" || refuse "${jar##*/} has no machine code for $architecture" "see native in $0"
    grep -vE "$native" "$work/native" | xargs -r rm
    find -- * -type f | LC_ALL=C sort >"$work/files"
    rm "$jar"
    jar --create --file "$jar" --no-manifest --date "$built" "@$work/files"
  )
done

# BoringSSL has a jar for each platform. It is unpacked so that ldd finds the system libraries that it needs.
boringssl=("$application"/opt/kq/lib/netty-tcnative-boringssl-static-*-linux-"$(uname -m | sed s/aarch64/aarch_64/)".jar)
(cd "$work/jars" && jar --extract --file "${boringssl[0]}" META-INF/native)

jlink --add-modules "$modules" --strip-debug --no-header-files --no-man-pages --output "$system/opt/java"
"$system/opt/java/bin/java" -Xshare:dump >/dev/null # its own classes, ready to be mapped: every start is shorter

# The system trust store, for auth.jwks.url and KQ_TLS_CA=system. Linux distributions keep it outside the JDK's modules.
cp -L --remove-destination "$kq_java_home/lib/security/cacerts" "$system/opt/java/lib/security/cacerts"

# record FILE: adds the licence and version of its Debian package. Vulnerability scanners read status.d and os-release.
record() {
  local file package licence
  file=$(readlink -f "$1")
  package=$({ dpkg-query -S "$file" "${file#/usr}" 2>/dev/null || true; } | awk '!/^(local )?diversion/ && !n++ { print $1 }')
  if [[ -z $package ]]; then
    echo "warning: $1 belongs to no Debian package, so scanners will not find it in the image" >&2
    return
  fi
  licence=/usr/share/doc/${package%%:*}/copyright
  mkdir -p "$system${licence%/*}" "$system/var/lib/dpkg/status.d"
  if [[ -f $licence ]]; then cp -L "$licence" "$system$licence"; fi
  dpkg-query --status "${package%[:,]}" >"$system/var/lib/dpkg/status.d/${package%%:*}"
}
# take FILE: as it is on this machine
take() {
  mkdir -p "$system${1%/*}"
  cp -L "$1" "$system$1"
  record "$1"
}
record "$kq_java_home/lib/libjava.so"
cp -L /etc/os-release "$system/etc/os-release"
ln -s usr/bin "$system/bin"
ln -s bash "$system/usr/bin/sh" # the JVM runs lib/log-fatal-error.sh through /bin/sh
for program in "${programs[@]}"; do take "$(type -P "$program")"; done
{ find "$system" "$work/jars" -type f \( -path '*/bin/*' -o -name '*.so' \) -exec ldd {} + 2>/dev/null || true; } |
  awk '$2 == "=>" && $3 ~ /^\// { print $3 } $1 ~ /^\/.*\/ld-linux/ { print $1 }' | grep -v "^$work" | sort -u >"$work/libraries"
while IFS= read -r library; do take "$library"; done <"$work/libraries"
mkdir -p "$system/usr/lib/locale"
cp -r /usr/lib/locale/C.[Uu]* "$system/usr/lib/locale/" # names of topics and groups are UTF-8
echo 'kq:x:10001:10001::/var/lib/kq:/bin/bash' >"$system/etc/passwd"
echo 'kq:x:10001:' >"$system/etc/group"
echo 'hosts: files dns' >"$system/etc/nsswitch.conf"
chmod 1777 "$system/tmp"

# --- Whether it works: a module that is missing shows only when it is asked for

export KQ_JAVA_HOME=$system/opt/java
kq=$application/opt/kq/bin/kq
coproc node {
  exec "$kq" server start --override node.id=0 --override "data.dirs=$work/data" --override listeners=127.0.0.1:0 \
    --override node.listener=127.0.0.1:0 --override metadata.listener=127.0.0.1:0 --override admin.listener=127.0.0.1:0 \
    2>"$work/log"
}
# shellcheck disable=SC2154 # set by coproc
pid=$node_PID
IFS= read -r -t 60 ready <&"${node[0]}" || refuse "a node does not start: $(tail -n 3 "$work/log")" "see modules in $0"
export KQ_BOOTSTRAP_SERVER=${ready##*client=}
{ "$kq" topics --create --topic t && echo kq | "$kq" produce --topic t --compression-codec zstd; } >/dev/null ||
  refuse "the command line does not work" "see modules in $0"
kill "$pid"
wait "$pid" || true
pid=

# --- The image

unpacked_mb=$(($(du -s -B 1000000 "$system" "$application" | awk '{ sum += $1 } END { print sum }')))

archive() { tar --sort=name --mtime="$built" --numeric-owner --owner="$1" --group="$1" "${@:2}"; }
# blob FILE: has the layout keep it under its digest; sets `described`, what others say of it, and `stored`, its path.
blob() {
  local digest
  digest=$(sha256sum "$1" | cut -d ' ' -f 1)
  described="\"digest\": \"sha256:$digest\", \"size\": $(stat -c %s "$1")"
  stored=blobs/sha256/$digest
  mv "$1" "$layout/$stored"
}

archive 0 -C "$system" -cf "$work/system.tar" .
archive 0 -C "$application" -cf "$work/application.tar" docker-entrypoint-initdb.d entrypoint.sh etc home mnt opt run.sh usr var/log
archive 10001 -C "$application" -rf "$work/application.tar" bitnami var/lib/kafka var/lib/kq
contents=
layers=
layer_files=
for layer in system application; do
  contents+="${contents:+, }\"sha256:$(sha256sum "$work/$layer.tar" | cut -d ' ' -f 1)\""
  gzip -n "$work/$layer.tar"
  blob "$work/$layer.tar.gz"
  layers+="${layers:+, }{\"mediaType\": \"application/vnd.oci.image.layer.v1.tar+gzip\", $described}"
  layer_files+="${layer_files:+, }\"$stored\""
done
cat >"$work/config" <<END_OF_CONFIG
{
  "created": "$built", "architecture": "$architecture", "os": "linux",
  "config": {
    "User": "10001:10001",
    "WorkingDir": "/var/lib/kq",
    "Env": ["PATH=/opt/kq/bin:/usr/local/bin:/usr/bin", "KQ_JAVA_HOME=/opt/java"],
    "Entrypoint": ["/usr/local/bin/kq-entrypoint"],
    "Cmd": [],
    "Labels": {"org.opencontainers.image.title": "kq", "org.opencontainers.image.version": "$version"}
  },
  "rootfs": {"type": "layers", "diff_ids": [$contents]}
}
END_OF_CONFIG
blob "$work/config"
# Docker's classic image store reads only this file, not the OCI index.
echo "[{\"Config\": \"$stored\", \"RepoTags\": [\"kq:$version\"], \"Layers\": [$layer_files]}]" >"$layout/manifest.json"
cat >"$work/manifest" <<END_OF_MANIFEST
{
  "schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
  "config": {"mediaType": "application/vnd.oci.image.config.v1+json", $described},
  "layers": [$layers]
}
END_OF_MANIFEST
blob "$work/manifest"
cat >"$layout/index.json" <<END_OF_INDEX
{
  "schemaVersion": 2,
  "manifests": [{
    "mediaType": "application/vnd.oci.image.manifest.v1+json", $described,
    "annotations": {
      "org.opencontainers.image.ref.name": "kq:$version",
      "io.containerd.image.name": "docker.io/library/kq:$version"
    }
  }]
}
END_OF_INDEX
echo '{"imageLayoutVersion": "1.0.0"}' >"$layout/oci-layout"
archive 0 -C "$layout" -cf "$image" .
echo "$image: kq:$version, $unpacked_mb MB unpacked, $(($(stat -c %s "$image") / 1000000)) MB to send"
