# shellcheck shell=bash disable=SC2154 # run.sh and the group set the variables
# Runs the phases of one group, and records their results. A file in groups/ defines:
#
#   phases        their names, in order
#   phase_NAME    a function for each, with _ for -. It runs in a subshell under `set -e`, and must be repeatable.
#   own_target    optional: the user's context, if an option has named one for this group
#   needs_archive optional: empty if the group tests no archive, so that none is built
#   group_start   optional: starts what the phases need, unless it still runs. Variables that it sets reach the phases.
#   group_logs    optional: saves logs in $state/logs, after each phase
#   group_remove  optional: removes what the group has made in the user's context, after the last phase or with --fresh
#
# Its functions can use $state (its directory), $archive (the image under test) and $version.

if_defined() { if declare -F "$1" >/dev/null; then "$@"; fi; }

# Prints the phase's latest line of results.tsv: phase, verdict, seconds, commit and the failed step.
result_of() { awk -F '\t' -v phase="$1" '$1 == phase { last = $0 } END { print last }' "$state/results.tsv" 2>/dev/null; }

has_passed() { [[ $(result_of "$1" | cut -f 2) == PASS ]]; }

print_results() {
  local phase verdict seconds commit failed_step
  printf '\n%s, in %s\n' "$group" "$state"
  for phase in "${phases[@]}"; do
    IFS=$'\t' read -r _ verdict seconds commit failed_step < <(result_of "$phase")
    printf '  %-16s %-8s %7s  %s  %s\n' "$phase" "${verdict:-not run}" "${seconds:+$seconds s}" "$commit" "$failed_step"
  done
}

# Prints the phases that the arguments of run.sh select.
selected_phases() {
  local word phase
  for word in "${selection[@]}"; do
    if [[ $word == "$group" ]]; then
      for phase in "${phases[@]}"; do has_passed "$phase" || echo "$phase"; done
    elif [[ $word == "$group"/* ]]; then
      echo "${word#*/}"
    fi
  done
}

build_archive() {
  if ! compgen -G "$checkout/deploy/target/kq-*/bin/kq" >/dev/null || [[ -z ${NO_BUILD-} ]]; then
    "$checkout/deploy/dist.sh" || return
  fi
  "$checkout/deploy/image.sh" && cp "$checkout"/deploy/target/kq-*-image.tar "$archive"
}

# The group keeps its copy until --fresh, so that all its phases test one image.
prepare_archive() {
  if [[ -f $archive ]]; then
    [[ -z $given_archive ]] || cmp -s "$given_archive" "$archive" || refuse "$group has begun with another image" "add --fresh"
  elif [[ -n $given_archive ]]; then
    cp "$given_archive" "$archive"
  else
    step "Build the image"
    (flock 8 && build_archive) 8>"$home/image.lock" >"$state/logs/image.log" 2>&1 ||
      refuse "the image was not built" "see $state/logs/image.log"
  fi
  # shellcheck disable=SC2034 # for the groups
  version=$(tar -xOf "$archive" ./index.json | sed -n 's/.*ref.name": "kq:\([^"]*\)".*/\1/p')
}

run_phase() {
  local phase=$1 start=$SECONDS commit status verdict=PASS failed_step=''
  commit=$(git -C "$checkout" describe --always --dirty --exclude '*' 2>/dev/null || echo unknown)
  step "=== $group/$phase"
  (
    set -e
    shopt -s inherit_errexit
    "phase_${phase//-/_}"
  ) </dev/null 2>&1 9>&- | tee -a "$state/logs/phase-$phase.log"
  status=${PIPESTATUS[0]}
  if ((status != 0)); then verdict=FAIL failed_step=$(<"$state/step"); fi
  printf '%s\t%s\t%s\t%s\t%s\n' "$phase" "$verdict" $((SECONDS - start)) "$commit" "$failed_step" >>"$state/results.tsv"
  records_abandon
  if_defined group_logs "$phase"
  return "$status"
}

stop_group() {
  records_abandon
  guest_stop
  process_stop_all
}

finish_group() {
  if [[ -n $keep ]]; then records_abandon; else stop_group; fi
  print_results
}

run_group() {
  local due phase
  for phase in $(selected_phases); do
    [[ " ${phases[*]} " == *" $phase "* ]] || refuse "$group has no phase $phase" "choose from: ${phases[*]}"
  done
  if [[ -n $fresh ]]; then
    if [[ -n $own_target ]]; then if_defined group_remove || return; fi
    stop_group
    rm -rf "$state"
  fi
  mkdir -p "$state"/{logs,share}
  mapfile -t due < <(selected_phases)
  trap finish_group EXIT
  trap 'exit 130' INT TERM
  if ((${#due[@]} == 0)); then return; fi

  if [[ -n $needs_archive ]]; then prepare_archive; fi
  if_defined group_start || return
  for phase in "${due[@]}"; do
    run_phase "$phase"
    # shellcheck disable=SC2181 # in a condition, bash would ignore the phase's `set -e`
    if (($? != 0)); then return 1; fi
  done
  if [[ -n $own_target && -z $keep ]] && has_passed "${phases[-1]}"; then if_defined group_remove; fi
}

# visit_group NAME: does the action of run.sh for this group. It needs a subshell of its own.
visit_group() {
  group=$1 own_target='' needs_archive=true
  # shellcheck source=/dev/null
  . "$suite/groups/$group.sh"
  if [[ -n $docker_context$kube_context && -z $own_target ]]; then
    echo "Skipping $group, which does not run in the given context."
    return
  fi
  state=$home/runs/$group${own_target:+-${own_target//[^A-Za-z0-9]/_}}
  archive=$state/share/image.tar
  case $action in
    list) print_results ;;
    shell)
      process_runs qemu || refuse "$group has no running guest" "run a phase with --keep"
      guest
      ;;
    *)
      mkdir -p "$home/runs"
      exec 9>"$state.lock"
      flock -n 9 || refuse "another run of $group is in progress" "wait for it, or set another GUEST_HOME"
      "${action}_group"
      ;;
  esac
}
