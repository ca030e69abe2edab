# shellcheck shell=bash
# Debian's packages, from the mirror that the host uses.

debian_mirror() {
  # shellcheck disable=SC2016 # apt's own placeholder
  apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Codename: bookworm' | sed -n '1s:/$::p'
}

# private_apt DIRECTORY SUITE ARCHITECTURE ARGUMENT...: apt-get with its own state, so that the host's is unchanged.
private_apt() {
  mkdir -p "$1"/{lists,cache/archives}/partial
  touch "$1/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) $2 main" >"$1/sources.list"
  apt-get -qq -o "APT::Architecture=$3" -o "APT::Architectures=$3" -o "Dir::State::Lists=$1/lists" -o "Dir::Cache=$1/cache" \
    -o "Dir::State::status=$1/status" -o "Dir::Etc::SourceList=$1/sources.list" -o Dir::Etc::SourceParts=- "${@:4}"
}
