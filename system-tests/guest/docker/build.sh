# shellcheck shell=bash disable=SC2154 # lib/phases.sh and engine.sh set the variables
# Builds the Dockerfile without a registry, on stand-ins for its base images, and runs the result.
#
# Maven would take too long under emulation. So the Dockerfile's `mvn` command runs natively, on the build context as Docker
# sends it, and the stand-in's `mvn` copies that result.

# shellcheck source=../lib/debian.sh
. "$suite/lib/debian.sh"

maven_base=$(sed -n 's/^FROM .* \([^ ]*\) AS build$/\1/p' "$checkout/Dockerfile")
java_base=$(sed -n 's/^FROM \([^ ]*\)$/\1/p' "$checkout/Dockerfile")

# build_distribution DIRECTORY: fills it with the files that the stand-in for Maven adds to Debian's.
build_distribution() {
  local arguments context=$state/context
  step "Export the build context"
  printf 'FROM scratch\nCOPY . .\n' | docker build --quiet --file - --output "type=tar,dest=$context.tar" "$checkout"
  rm -rf "$context"
  mkdir -p "$context" "$1/usr/local/bin"
  tar -C "$context" -xf "$context.tar"

  read -ra arguments < <(sed -n 's/^ *mvn \(.*\) \\$/\1/p' "$checkout/Dockerfile")
  step "mvn ${arguments[*]}"
  (cd "$context" && mvn "${arguments[@]}") >"$state/logs/maven.log" 2>&1
  mv "$context"/deploy/target/kq-*/ "$1/distribution"
  rm -r "$context" "$context.tar"
  printf '#!/bin/sh\nmkdir -p deploy/target && ln -s /distribution deploy/target/kq-%s\n' "$version" |
    install -m 755 /dev/stdin "$1/usr/local/bin/mvn"
}

# stand_in LAYER VARIABLES: writes an image's configuration, and prints its entry of manifest.json.
stand_in() {
  local layers
  layers=$(sha256sum debian.tar "$1.tar" | sed 's/ .*/"/; s/^/"sha256:/' | paste -sd ,)
  cat >"$1.json" <<END
{"architecture": "$(dpkg --print-architecture)", "os": "linux", "config": {"Env": [$2]},
 "rootfs": {"type": "layers", "diff_ids": [$layers]}}
END
  echo "{\"Config\": \"$1.json\", \"RepoTags\": [\"$prefix:$1\"], \"Layers\": [\"debian.tar\", \"$1.tar\"]}"
}

# Loads Debian 12 with the stand-in for Maven, and with the Java that the Dockerfile names.
phase_stand_ins() {
  local files=$state/stand-ins release=${java_base//[^0-9]/} java_home
  java_home=${JAVA_25_HOME:-$(compgen -G "/usr/lib/jvm/*-$release*" | head -n 1 || true)}
  grep -qs "^JAVA_VERSION=\"${release}[.\"]" "$java_home/release" || refuse "there is no Java $release" "set JAVA_25_HOME"
  type -P mmdebstrap >/dev/null || apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends mmdebstrap
  rm -rf "$files"
  build_distribution "$files/maven"

  step "Load the stand-ins for $maven_base and $java_base"
  cd "$files" || return
  mmdebstrap --quiet --variant=essential --include=openssl,libstdc++6 --dpkgopt='path-exclude=/usr/share/'{doc,locale,man}'/*' \
    bookworm debian.tar "$(debian_mirror)"
  tar -C maven -cf maven.tar .
  tar -C "$java_home" -chf java.tar --exclude={jmods,src.zip,ct.sym,'classes_*.jsa'} --transform 's|^\.|opt/java/openjdk|' .
  {
    stand_in maven '"PATH=/usr/local/bin:/usr/bin"'
    stand_in java '"JAVA_HOME=/opt/java/openjdk", "PATH=/opt/java/openjdk/bin:/usr/local/bin:/usr/bin"'
  } | paste -sd , | sed 's/.*/[&]/' >manifest.json
  tar -c ./*.json ./*.tar | docker load --quiet
  rm -r "$files"
}

is_healthy() { [[ $(inspect "$prefix" .State.Health.Status) == healthy ]]; }

phase_build() {
  local words
  read -ra words <<<"$(documented 'docker build -t kq')"
  step "docker build -t kq ${words[*]}"
  # Named contexts replace the base images without taking their tags.
  (cd "$checkout" && docker build --progress plain -t "$built_image" "${words[@]}" \
    --build-context "$maven_base=docker-image://$prefix:maven" --build-context "$java_base=docker-image://$prefix:java")

  remove_node_and_its_volume
  run_documented "$built_image" 9092:9092
  step "The image's health check"
  within 300 is_healthy
  exec_documented
  write_and_read_hello
  stop_node
}

# The checks that CI makes on the image of deploy/image.sh. They start some thirty nodes, so they run outside the engine.
phase_replays() {
  step "docker save"
  docker save --output "$state/built.tar" "$built_image"
  step "system-tests/container/run.sh"
  "$checkout/system-tests/container/run.sh" "$state/built.tar"
  rm "$state/built.tar"
}
