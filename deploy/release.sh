#!/usr/bin/env bash
# Builds every release artifact of the last commit, with checksums. It publishes nothing and runs no tests.
#
#   deploy/release.sh [DIRECTORY]     default: target/release. It must be empty or missing.
#
# Needs what deploy/image.sh needs, git, Maven, and helm or micromamba. docs/reference/distribution.md lists the artifacts.
set -euo pipefail
checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
helm=$checkout/deploy/helm/helm.sh
umask 022 # jars carry file modes

refuse() {
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 1
}

[[ $# -le 1 && ${1-} != -* ]] || refuse "wrong arguments" "deploy/release.sh [DIRECTORY]"
[[ $(uname -s) == Linux ]] || refuse "the image can be built only on Linux" "use Linux, or deploy/dist.sh for the archives"
destination=$(realpath -m "${1:-$checkout/target/release}")
[[ ! -e $destination || (-d $destination && -z $(ls -A "$destination")) ]] ||
  refuse "$destination exists and is not an empty directory" "delete it, or name another directory"
mkdir -p "$destination"
"$helm" version >/dev/null
commit=$(git -C "$checkout" rev-parse HEAD)
if [[ -n $(git -C "$checkout" status --porcelain) ]]; then echo "warning: uncommitted changes are not in the release" >&2; fi

# A clone has no untracked files that could end up in an artifact.
scratch=$(mktemp -d "${TMPDIR:-/tmp}/kq-release.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
artifacts=$scratch/artifacts
git clone --quiet --shared --no-checkout "$checkout" "$scratch/source"
cd "$scratch/source"
git checkout --quiet --detach "$commit"

# Maven's `deploy` writes to that directory only.
mvn -B -ntp -Prelease -Dmaven.test.skip -Dmaven.install.skip "-DaltDeploymentRepository=kq::file://$artifacts/maven" \
  -pl deploy,:kq-client-shaded,:kq-client-schemas,:kq-embedded -am deploy
deploy/image.sh
name=$(basename deploy/target/kq-*/)
mv "deploy/target/$name"{.tar.gz,.zip,-image.tar} "$artifacts"
cp "deploy/target/$name/sbom.cdx.json" "$artifacts/$name-sbom.cdx.json"
"$helm" package deploy/helm/kq --destination "$artifacts/helm"
[[ -f $artifacts/helm/$name.tgz ]] ||
  refuse "the chart's version is not ${name#kq-}" "set it in deploy/helm/kq/Chart.yaml, and commit"

cd "$artifacts"
find . -type f -printf '%P\0' | LC_ALL=C sort -z | xargs -0 sha256sum >"$scratch/SHA256SUMS"
mv ./* "$scratch/SHA256SUMS" "$destination"
echo "$destination: $name from commit $commit, $(wc -l <"$destination/SHA256SUMS") files in SHA256SUMS"
