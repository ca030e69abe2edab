#!/usr/bin/env python3
"""Runs the tests that `mvn verify` leaves out, as they were last built. See system-tests/README.md.

Each job's output and JUnit reports go to target/ci, and so does a durations.txt that can replace the one beside this file.
CI_WORKERS sets how many jobs run at a time. A rotating job is also due if its source differs from the revision CI_BASE
(default: the parent commit).
"""

import argparse
import os
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

import catalog
import maven_reports
import record
import schedule
from record import Result
from runner import run_jobs
from schedule import Job

ROOT = Path(__file__).resolve().parent.parent
LOGS = ROOT / "target" / "ci"
DURATIONS = ROOT / ".ci" / "durations.txt"


def git(*arguments: str) -> str | None:
    """The output, or None if the command fails, as it does outside a checkout."""
    ran = subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    return ran.stdout.strip() if ran.returncode == 0 else None


def record_file() -> Path | None:
    """Outside target, which each run cleans. Uncommitted changes have no record: their results say nothing of the commit."""
    if git("status", "--porcelain") != "":
        return None
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return cache / "kq" / "ci" / f"{git('rev-parse', 'HEAD')}.jsonl"


def commit_seed() -> int:
    """The same for every run of a commit. It is 1 outside a checkout."""
    return int((git("rev-parse", "HEAD") or "1")[:8], 16)


def machine_workers() -> int:
    if chosen := os.environ.get("CI_WORKERS"):
        if not chosen.isdecimal() or not 1 <= int(chosen) <= schedule.WORKERS_MAX:
            sys.exit(f"error: CI_WORKERS is '{chosen}'\n  next: use 1 to {schedule.WORKERS_MAX}")
        return int(chosen)
    cores = len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1
    return schedule.worker_count(cores, os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"))


def read_durations() -> dict[str, int]:
    rows = (line.split() for line in DURATIONS.read_text().splitlines())
    return {name: int(seconds) for seconds, name in rows}


def write_durations(jobs: list[Job], results: list[Result]) -> None:
    seconds = {job.name: job.expected_seconds for job in jobs}
    seconds.update((one.name, one.seconds) for one in results if not one.failed)
    (LOGS / DURATIONS.name).write_text("".join(f"{seconds[name]} {name}\n" for name in sorted(seconds)))


def changed(jobs: list[Job]) -> list[Job]:
    """Without git history, none has changed."""
    base = os.environ.get("CI_BASE")
    diff = git("diff", "--name-only", base or "HEAD~", "--")
    if base and diff is None:
        sys.exit(f"error: CI_BASE is '{base}', which is no revision\n  next: correct or unset it")
    names = {Path(path).stem if path.endswith(".java") else path for path in (diff or "").splitlines()}
    return [job for job in jobs if job.command[0 if job.name in catalog.SCRIPTS else -1] in names]


def due_rotation(rotating: list[Job], share: int | None) -> list[Job]:
    if share == 0:
        return []
    shares = schedule.divide(rotating)
    if share is None:
        share = int(git("rev-parse", "HEAD") or "0", 16) % len(shares) + 1
    if not 1 <= share <= len(shares):
        sys.exit(f"error: there is no share {share}\n  next: use 1 to {len(shares)}, or 0 for none")
    print(f"rotation: share {share} of {len(shares)}", flush=True)
    due = shares[share - 1] + changed(rotating)
    return [job for job in rotating if job in due]


def select(jobs: list[Job], options: argparse.Namespace) -> list[list[Job]]:
    """The jobs that must run, and then the stages that follow while there is time."""
    if options.all:
        return [jobs]
    if options.only:
        if unknown := set(options.only) - {job.name for job in jobs}:
            sys.exit(f"error: there is no job '{min(unknown)}'\n  next: .ci/jobs.py --all --list")
        return [[job for job in jobs if job.name in options.only]]
    required = [job for job in jobs if job.name in catalog.REQUIRED]
    slow = [job for job in jobs if job.tag == "slow" and job.name not in catalog.REQUIRED + catalog.DEFERRED]
    deferred = [job for job in jobs if job.name in catalog.DEFERRED]
    short = [job for job in jobs if job.tag == "rotation" and not job.rotates]
    # One last stage, so that its short jobs run beside a long one instead of before it.
    return [required, slow, deferred + short + due_rotation([job for job in jobs if job.rotates], options.share)]


def report(results: list[Result], left_out: list[Job]) -> str:
    """The failures, the jobs that were left out, and a last line with the counts. A job that is left out counts as skipped."""
    failures = "".join(f"FAIL {one.name}\n{one.excerpt}\n" for one in results if one.failed)
    omissions = "".join(f"left out for lack of time: {job.name}\n" for job in left_out)
    passed = sum(one.passed for one in results)
    failed = sum(one.failed for one in results)
    skipped = sum(one.skipped for one in results) + len(left_out)
    return f"{failures}{omissions}{passed} passed, {failed} failed, {skipped} skipped\n"


def print_plan(stages: list[list[Job]], workers: int) -> None:
    for stage in stages:
        for job in sorted(stage, key=schedule.priority):
            print(f"{job.expected_seconds:4d} s  {job.tag:8}  {job.name:28}  {shlex.join(job.command)}")
        print(f"about {round(schedule.estimate_seconds(stage, workers) / 60)} minutes with {workers} workers")


def run(jobs: list[Job], options: argparse.Namespace) -> int:
    began = time.monotonic() - options.elapsed
    required, *later = select(jobs, options)
    workers = machine_workers()
    file = record_file()
    earlier = record.read(file) if file and options.all else {}
    results = list(earlier.values())
    print(f"record: {file}, {len(earlier)} jobs taken from it" if file else "no record: not a clean checkout", flush=True)

    taken_seconds: dict[Job, int] = {}

    def in_time(waiting: list[Job]) -> list[Job]:
        return schedule.ending_in_time(waiting, time.monotonic() - began, schedule.slowdown(taken_seconds))

    def on_result(job: Job, result: Result) -> None:
        results.append(result)
        taken_seconds[job] = result.seconds
        if file:
            record.append(file, result)
        remark = f" ({result.skipped} skipped)" if result.skipped else ""
        print(f"{'FAIL' if result.failed else 'ok  '} {result.seconds:4d} s  {result.name}{remark}", flush=True)

    run_jobs([job for job in required if job.name not in earlier], workers, ROOT, LOGS, on_result)
    left_out = [job for stage in later for job in run_jobs(stage, workers, ROOT, LOGS, on_result, in_time)]
    write_durations(jobs, results)
    if options.results:
        options.results.write_text(report(results, left_out))
    else:
        print(report(results, left_out), end="")
    return 1 if any(one.failed for one in results) else 0


def record_maven(failures: list[str]) -> None:
    """So that an interrupted `--all` cannot continue past a failure of `mvn verify`. .ci/run counts its tests."""
    if failures and (file := record_file()):
        record.append(file, Result("mvn-verify", 0, 0, len(failures), 0, "\n".join(failures)))


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--all", action="store_true", help="run every job that has no result for this commit yet")
    choice.add_argument("--share", type=int, metavar="N", help="run this share of the rotation, or none with 0")
    choice.add_argument("--only", nargs="+", metavar="JOB", help="run these jobs")
    choice.add_argument("--check-reports", action="store_true", help="check that mvn verify has run all its tests")
    choice.add_argument("--slow-tests", action="store_true", help="list the untagged unit test classes over 2 s")
    choice.add_argument("--print-workers", action="store_true", help="print how many jobs this machine runs at a time")
    parser.add_argument("--list", action="store_true", help="print the selected jobs and run nothing")
    parser.add_argument("--elapsed", type=int, default=0, metavar="SECONDS", help="how long CI has been running")
    parser.add_argument("--results", type=Path, metavar="FILE", help="write the failures and the counts here")
    return parser.parse_args(arguments)


def main() -> int:
    options = parse(sys.argv[1:])
    if options.print_workers:
        print(machine_workers())
        return 0
    classes = catalog.find_classes(ROOT)
    if options.slow_tests:
        print("\n".join(maven_reports.slow_untagged(ROOT, classes)))
        return 0
    problems = catalog.unassigned(classes, catalog.modules(ROOT), catalog.script_words(ROOT))
    if options.check_reports:
        missed = [f"mvn verify has not run {name}" for name in maven_reports.missed(ROOT, classes)]
        record_maven(maven_reports.failed(ROOT, catalog.modules(ROOT)) + missed)
        problems += missed
    if problems:
        sys.exit("".join(f"error: {problem}\n" for problem in problems) + "  next: see system-tests/README.md")
    if options.check_reports:
        return 0
    seed = commit_seed()
    print(f"seed from the commit's hash: {seed}", flush=True)
    jobs = catalog.find_jobs(classes, read_durations(), seed)
    if options.list:
        print_plan(select(jobs, options), machine_workers())
        return 0
    # As an exception, so that the running jobs are stopped.
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    return run(jobs, options)


if __name__ == "__main__":
    sys.exit(main())
