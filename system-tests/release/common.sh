# shellcheck shell=bash
# Sourced by the scripts beside it: which commits are releases, and how to build one.
#
#   KQ_RELEASE_HOME   an unpacked distribution of the chosen release; nothing is built then, and no git history is needed
#   XDG_CACHE_HOME    builds are kept in its kq/ directory (default: ~/.cache)

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/kq

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

# choose_release VERSION
choose_release() {
  without_tests=-Dmaven.test.skip
  case $1 in
    0.1.0) release_commit=8bd07945 without_tests=-DskipTests ;; # its modules need the test jar
    0.2.0) release_commit=69bc52e2 ;;
    0.3.0) release_commit=183cc229 ;;
    0.4.0) release_commit=fd154c69 ;;
    0.5.0) release_commit=23a0b86b8 ;;
    *) refuse "'$1' is not a release" "name one of 0.1.0 to 0.5.0" ;;
  esac
}

# build_release NAME: packages the artifact kq-NAME of the release and what it depends on, once. Prints the source tree.
build_release() {
  local tree=$cache/release-$release_commit
  mkdir -p "$tree"
  (
    flock 9
    [[ ! -e $tree/$1.built ]] || exit 0
    git -C "$root" cat-file -e "$release_commit^{commit}" 2>/dev/null ||
      refuse "this checkout does not have the release commit $release_commit" \
        "git fetch --unshallow, or set KQ_RELEASE_HOME to an unpacked distribution of the release"
    echo "building $1 of release $release_commit in $tree" >&2
    git -C "$root" archive "$release_commit" | tar -x -C "$tree"
    (cd "$tree" && mvn -B -ntp -Dfast "$without_tests" -pl ":kq-$1" -am package) >"$tree/build.log" 2>&1 ||
      refuse "release $release_commit does not build" "read $tree/build.log"
    touch "$tree/$1.built"
  ) 9>"$tree.lock" || return
  echo "$tree"
}

# Prints the directory of the release's distribution.
release_home() {
  if [[ -n ${KQ_RELEASE_HOME-} ]]; then
    [[ -x $KQ_RELEASE_HOME/bin/kq ]] || refuse "$KQ_RELEASE_HOME has no bin/kq" "correct or unset KQ_RELEASE_HOME"
    (cd "$KQ_RELEASE_HOME" && pwd -P)
  else
    local tree
    tree=$(build_release deploy) || return
    find "$tree/deploy/target" -maxdepth 1 -type d -name 'kq-[0-9]*'
  fi
}
