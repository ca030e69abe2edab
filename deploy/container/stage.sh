#!/usr/bin/env bash
# Lays out the files of kq that both images contain. The Dockerfile and deploy/image.sh run it.
#
#   deploy/container/stage.sh DISTRIBUTION ROOT
set -euo pipefail
distribution=${1:?usage: stage.sh DISTRIBUTION ROOT} root=${2:?usage: stage.sh DISTRIBUTION ROOT}
here=$(dirname "${BASH_SOURCE[0]}")
umask 022

mkdir -p "$root"/{opt,usr/local/bin,usr/local/share/kq,var/lib/kq}
cp -R "$distribution" "$root/opt/kq"
rm -f "$root"/opt/kq/lib/*.jsa # class archives of another Java
chmod -R a+rX "$root/opt/kq"

# Links and modes are set here, because a clone on Windows has neither.
install -m 755 "$here"/{kq-{entrypoint,health,properties},nc,cub,sed,kafka-storage,{kafka,zookeeper}-server-start} "$root/usr/local/bin"
install -m 644 "$here/development.properties" "$root/usr/local/share/kq"

# The rest has the paths of Apache's, Bitnami's and Confluent's images.
mkdir -p "$root"/{usr/bin,opt/{,bitnami/}kafka/bin,docker-entrypoint-initdb.d}

# Their users are 1000:1000 and 1001:0, and a new volume gets the mode of the image's directory.
# What a node creates in one is private to its user.
install -d -m 1777 "$root"/{var/lib/{kq,kafka{,/data}},bitnami{,/kafka{,/data}},opt/{,bitnami/}kafka,home/appuser}
# Start scripts replace files in these. A node with kq's own settings reads and runs none of them.
install -d -m 777 "$root"/{etc/kafka{,/secrets,/docker},etc/confluent/docker,mnt/shared/config,var/log/kafka} \
  "$root"/opt/{{,bitnami/}kafka/{config,logs},bitnami/kafka/config/certs,bitnami/scripts/kafka}

# Placeholders for Kafka's sample settings. The node refuses to start after an edit of one (SampleFiles).
install -d -m 777 "$root"/{etc/kafka,opt/{,bitnami/}kafka/config}/kraft
for sample in "$root"/{etc/kafka{,/kraft},opt/kafka/config{,/kraft},opt/bitnami/kafka/config/kraft}/{server,broker,controller}.properties \
  "$root"/{etc/kafka/docker/server.properties,opt/bitnami/kafka/config/server.properties.original}; do
  install -m 666 /dev/stdin "$sample.placeholder" <<<'# Placeholder: this image has no sample settings.'
  ln -sf "${sample##*/}.placeholder" "$sample"
done

link_tool() { # link_tool NAME TARGET
  local path
  for path in {opt/kq,usr}/bin/"$1" opt/{kq,kafka,bitnami/kafka}/bin/"$1.sh"; do ln -sfnr "$root/$2" "$root/$path"; done
}
rm -f "$root"/opt/kq/bin/*.sh
for tool in "$here"/../src/main/dist/bin/*.sh; do
  link_tool "$(basename "$tool" .sh)" opt/kq/bin/kq
done
for tool in kafka-storage {kafka,zookeeper}-server-start; do link_tool "$tool" "usr/local/bin/$tool"; done
ln -sf kafka-storage "$root/usr/local/bin/kafka-storage.sh"
for path in usr/bin/{cub,ub}; do ln -sf ../local/bin/cub "$root/$path"; done
# As in Confluent's image. Dash would also drop variables that have a hyphen in their names.
ln -sf bash "$root/usr/bin/sh"

for directory in "$root"/etc/{kafka,confluent}/docker; do
  install -m 777 "$here"/start-scripts/{run,launch} "$directory"
  for step in bash-config configureDefaults configure ensure; do install -m 777 "$here/start-scripts/step" "$directory/$step"; done
done
bitnami=$root/opt/bitnami/scripts/kafka
install -m 777 "$here/start-scripts/step" "$bitnami/setup.sh"
echo /usr/local/bin/kq-properties /etc/kafka/kafka.properties >>"$root/etc/confluent/docker/configure"
echo /usr/local/bin/kq-properties /opt/bitnami/kafka/config/server.properties >>"$bitnami/setup.sh"
for library in kafka-env lib{bitnami,file,fs,hook,kafka,log,net,os,persistence,service,validations,version}; do
  install -m 755 "$here/script-library" "${bitnami%/*}/$library.sh"
done
for script in run.sh entrypoint.sh; do
  install -m 777 "$here/start-scripts/launch" "$bitnami/$script"
  ln -sfr "$bitnami/$script" "$root/$script"
done
