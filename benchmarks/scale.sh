#!/usr/bin/env bash
# Measures how kq's costs grow with brokers, partitions, groups and connections, and updates docs/measurements/scale.md.
#
#   benchmarks/scale.sh [--quick] [--parts PART,...] [--no-build] [--report]
#
#   --quick      small sizes and short measurements; prints the figures and stores nothing
#   --parts      some of brokers, recovery, quorum, groups and connections (default: all)
#   --no-build   measure the existing build
#   --report     only update the tables and plots from benchmarks/results/scale-PART.txt
#
# Needs Linux, a JDK, Maven and, for the plots, gnuplot. Exits with 1 if a part fails, for example by losing a record.
# Environment: KQ_JAVA_HOME, TMPDIR (selects the disk).
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
scripts=$root/benchmarks/scale
document=$root/docs/measurements/scale.md
readonly ALL_PARTS=(brokers recovery quorum groups connections)

refuse() { # refuse CAUSE NEXT_STEP
  printf 'error: %s\n  next: %s\n' "$1" "$2" >&2
  exit 2
}

parts=("${ALL_PARTS[@]}") quick='' builds=1 measures=1
while (($# > 0)); do
  case $1 in
    --quick) quick=--quick ;;
    --no-build) builds='' ;;
    --report) builds='' measures='' ;;
    --parts)
      [[ ${2-} ]] || refuse "--parts needs a value" "name some of: ${ALL_PARTS[*]}"
      IFS=', ' read -r -a parts <<< "$2"
      shift
      ;;
    *) refuse "unknown option $1" "see the usage at the top of benchmarks/scale.sh" ;;
  esac
  shift
done
for part in "${parts[@]}"; do
  [[ " ${ALL_PARTS[*]} " == *" $part "* ]] || refuse "unknown part '$part'" "name some of: ${ALL_PARTS[*]}"
done
[[ $measures || ! $quick ]] || refuse "--quick stores no results to report" "use only one of --quick and --report"
[[ $quick ]] || command -v gnuplot > /dev/null || refuse "gnuplot is not installed" "install it (Debian: apt-get install gnuplot-nox)"

work=$(mktemp -d "${TMPDIR:-/tmp}/kq-scale-report.XXXXXX")
trap 'rm -rf "$work"' EXIT

build() {
  local kafka_version distributions
  kafka_version=$(sed -n 's|.*<kafka.version>\(.*\)</kafka.version>.*|\1|p' "$root/pom.xml")
  mvn -B -q -f "$root/pom.xml" -Dfast -DskipTests -pl benchmarks/jmh,deploy,system-tests -am package
  mvn -B -q -f "$root/pom.xml" -N dependency:copy "-Dartifact=org.apache.kafka:kafka-clients:$kafka_version" \
    "-DoutputDirectory=$root/system-tests/target/kafka"
  distributions=("$root"/deploy/target/kq-*/)
  "${distributions[-1]}lib/make-archives" > /dev/null
}

render() { # render table|plot PART
  LC_ALL=C awk -v part="$2" -f "$scripts/results.awk" -f "$scripts/$1.awk" "$scripts/rows.txt" "$root/benchmarks/results/scale-$2.txt"
}

report() { # report PART: replaces what follows its marker in the document
  local marker="<!-- benchmarks/results/scale-$1.txt -->"
  grep -qxF "$marker" "$document" || refuse "docs/measurements/scale.md has no place for $1" "add the lines $marker and <!-- end -->"
  render table "$1" > "$work/section"
  printf '\n![Cost against size: %s](scale/%s.svg)\n' "$1" "$1" >> "$work/section"
  render plot "$1" | gnuplot > "$work/plot.svg"
  awk -v marker="$marker" -v section="$work/section" '
    $0 == "<!-- end -->" { replacing = 0 }
    !replacing
    $0 == marker { replacing = 1; while ((getline line < section) > 0) print line }' "$document" > "$work/document"
  cp "$work/plot.svg" "$root/docs/measurements/scale/$1.svg"
  cp "$work/document" "$document"
  cat "$work/section"
}

if [[ $builds ]]; then build; fi
failed=()
for part in "${parts[@]}"; do
  if [[ $measures ]] && ! "$scripts/$part.sh" ${quick:+"$quick"}; then failed+=("$part"); fi
  # A part that fails can have stored its smaller sizes.
  if [[ ! $quick && -f $root/benchmarks/results/scale-$part.txt ]]; then report "$part"; fi
done
if ((${#failed[@]} > 0)); then
  printf 'error: these parts failed: %s\n  next: see their errors above\n' "${failed[*]}" >&2
  exit 1
fi
