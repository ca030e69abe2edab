#!/usr/bin/env python3
"""Runs the tests that `mvn verify` leaves out: two at a time from one queue, longest first.

A job is a test class with the tag `slow` or `rotation`, or a script of SCRIPTS. The `slow` jobs run every time. The
`rotation` jobs are divided into shares of about equal duration, and the commit selects one share. A rotation job also
runs if its test class or script differs from the revision CI_BASE (default: the parent commit). Scripts with the tag `all`
run only with --all.

    .ci/jobs.py [--all | --share N] [--list] [--results FILE]

Each job's output goes to target/ci, and so does a durations.txt that can replace the one beside this file.
"""

import argparse
import contextlib
import math
import os
import re
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
LOGS = ROOT / "target" / "ci"
DURATIONS = ROOT / ".ci" / "durations.txt"

WORKERS = 2
SHARE_SECONDS = 360
UNKNOWN_SECONDS = 60
TIMEOUT_SECONDS = 1200
TAGS = ("slow", "rotation")
# No script may rebuild the jars that other jobs are using.
ENVIRONMENT = {**os.environ, "NO_BUILD": "1"}

# These run first, and leave a class archive for the other jobs of their modules. Each is short and loads many classes.
ARCHIVING = ("KafkaPropertiesIT", "KafkaGroupFailoverIT", "RatisQuorumIT")

# These run last, one at a time: their checks would take a lack of CPU for a stall.
ALONE = ("fault-run", "mirror-faults", "planted-bug", "FullStoresIT", "TruthDuringFaultsIT")

# Name: tag, command.
SCRIPTS = {
    "linters": ("slow", ".ci/lint"),
    "protos": ("slow", "protocol/buf-lint.sh"),
    "fault-run": ("slow", "system-tests/fault-run.sh --schedule=short --seed=1"),
    "planted-bug": ("all", "system-tests/faults/planted-bug.sh"),
    "console": ("rotation", "system-tests/console/check.sh"),
    "console-tasks": ("rotation", "system-tests/console/tasks.sh"),
    "console-sso": ("all", "system-tests/console/sso.sh"),
    "kafka-clients": ("rotation", "system-tests/clients/run.sh --quick"),
    "streams-and-connect": ("rotation", "examples/systems/run.sh --quick"),
    "upgrade-from-0.1.0": ("rotation", "system-tests/release/rolling-upgrade.sh 0.1.0"),
    "upgrade-from-0.2.0": ("rotation", "system-tests/release/rolling-upgrade.sh 0.2.0"),
    "upgrade-from-0.3.0": ("all", "system-tests/release/rolling-upgrade.sh 0.3.0"),
    "offsets-topic": ("all", "system-tests/clients/offsets-topic.sh"),
    "mirror-sources": ("all", "system-tests/mirror.sh"),
    "mirror-faults": ("all", "system-tests/fault-run.sh --schedule=mirror --seed=1"),
    "migration-guide": ("all", "system-tests/migration.sh guide"),
}


@dataclass(frozen=True)
class Job:
    name: str
    tag: str
    command: tuple[str, ...]
    expected_seconds: int


@dataclass(frozen=True)
class Result:
    job: Job
    seconds: int
    passed: int
    failed: int
    skipped: int


def read_durations() -> dict[str, int]:
    rows = (line.split() for line in DURATIONS.read_text().splitlines())
    return {name: int(seconds) for seconds, name in rows}


def test_sources(module: Path = ROOT) -> list[Path]:
    """Follows the POMs, so that a module is found however deeply it is nested."""
    children = ElementTree.parse(module / "pom.xml").iterfind("{*}modules/{*}module")
    nested = [source for child in children for source in test_sources(module / str(child.text))]
    return [*module.glob("src/test/java/**/*.java"), *nested]


def find_jobs() -> list[Job]:
    commands = {name: (tag, tuple(command.split())) for name, (tag, command) in SCRIPTS.items()}
    for source in test_sources():
        tags = sorted(set(re.findall(r'@Tag\("([^"]*)"\)', source.read_text(encoding="utf-8"))))
        for tag in tags:
            if tag not in TAGS:
                sys.exit(f"error: {source.name} has the tag '{tag}'\n  next: use one of {', '.join(TAGS)}")
            name = source.stem if len(tags) == 1 else f"{source.stem}-{tag}"
            archive = ["--archive"] if name in ARCHIVING else []
            commands[name] = (tag, (".ci/junit", "--tag", tag, *archive, source.stem))
    durations = read_durations()
    jobs = [Job(name, tag, command, durations.get(name, UNKNOWN_SECONDS)) for name, (tag, command) in commands.items()]
    return sorted(jobs, key=lambda job: (job.name not in ARCHIVING, -job.expected_seconds, job.name))


def total_seconds(jobs: list[Job]) -> int:
    return sum(job.expected_seconds for job in jobs)


def divide(longest_first: list[Job]) -> list[list[Job]]:
    """Every job is in exactly one share."""
    shares: list[list[Job]] = [[] for _ in range(max(1, math.ceil(total_seconds(longest_first) / SHARE_SECONDS)))]
    for job in longest_first:
        min(shares, key=total_seconds).append(job)
    return shares


def share_of_commit(count: int) -> int:
    """Counted from 1. Outside a git checkout it is the first."""
    commit = subprocess.run(["git", "rev-parse", "HEAD"], cwd=ROOT, capture_output=True, text=True, check=False)
    return int(commit.stdout, 16) % count + 1 if commit.returncode == 0 else 1


def changed(jobs: list[Job]) -> list[Job]:
    """Without git history, none has changed."""
    base = os.environ.get("CI_BASE")
    command = ["git", "diff", "--name-only", base or "HEAD~", "--"]
    diff = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if base and diff.returncode != 0:
        sys.exit(f"error: CI_BASE is '{base}', which is no revision\n  next: correct or unset it")
    names = {Path(path).stem if path.endswith(".java") else path for path in diff.stdout.splitlines()}
    return [job for job in jobs if job.command[0 if job.name in SCRIPTS else -1] in names]


def junit_count(output: str, pattern: str) -> int:
    return sum(int(count) for count in re.findall(rf"^\[ *(\d+) (?:{pattern}) *\]$", output, re.MULTILINE))


def run(job: Job) -> Result:
    log = LOGS / f"{job.name}.log"
    began = time.monotonic()
    with log.open("w") as file:
        # In a process group of its own, so that its nodes can be stopped with it.
        process = subprocess.Popen(job.command, cwd=ROOT, env=ENVIRONMENT, stdout=file, stderr=file, start_new_session=True)
        try:
            process.wait(TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            print(f"error: stopped after {TIMEOUT_SECONDS} s", file=file)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
    succeeded = process.wait() == 0
    output = log.read_text(errors="replace")
    passed = junit_count(output, "tests successful") + len(re.findall(r"^ok ", output, re.MULTILINE))
    skipped = junit_count(output, "tests skipped|tests aborted|containers skipped|containers aborted")
    failed = 0 if succeeded else max(1, junit_count(output, "tests failed|containers failed"))
    if succeeded and passed + skipped == 0:
        passed = 1  # A script that reports only by its exit code.
    result = Result(job, round(time.monotonic() - began), passed, failed, skipped)
    remark = f" ({skipped} skipped)" if skipped else ""
    print(f"{'FAIL' if failed else 'ok  '} {result.seconds:4d} s  {job.name}{remark}", flush=True)
    return result


def excerpt(job: Job) -> str:
    """JUnit's list of failures without the frames of libraries, or the failed lines and the end of a script's output."""
    lines = (LOGS / f"{job.name}.log").read_text(errors="replace").splitlines()
    start = next((i for i, line in enumerate(lines) if line.startswith("Failures (")), None)
    if start is None:
        shown = [line for line in lines[:-15] if line.startswith("FAIL")][:15] + lines[-15:]
    else:
        shown = [line for line in lines[start:] if not re.match(r" +(org|java|jdk)\.\S+\(", line)][:30]
    return "\n".join(line[:300] for line in shown)


def report(results: list[Result]) -> str:
    """The failures, and a last line with the counts."""
    failures = "".join(f"FAIL {one.job.name}\n{excerpt(one.job)}\n" for one in results if one.failed)
    passed = sum(one.passed for one in results)
    failed = sum(one.failed for one in results)
    skipped = sum(one.skipped for one in results)
    return f"{failures}{passed} passed, {failed} failed, {skipped} skipped\n"


def write_durations(jobs: list[Job], results: list[Result]) -> None:
    seconds = {job.name: job.expected_seconds for job in jobs}
    seconds.update((one.job.name, one.seconds) for one in results if not one.failed)
    (LOGS / DURATIONS.name).write_text("".join(f"{seconds[name]} {name}\n" for name in sorted(seconds)))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--all", action="store_true", help="run every job")
    choice.add_argument("--share", type=int, metavar="N", help="run this share instead of the commit's")
    parser.add_argument("--list", action="store_true", help="print the selected jobs and run nothing")
    parser.add_argument("--results", type=Path, metavar="FILE", help="write the failures and the counts here")
    options = parser.parse_args()

    jobs = find_jobs()
    selected = jobs
    if not options.all:
        rotation = [job for job in jobs if job.tag == "rotation"]
        shares = divide(rotation)
        share = share_of_commit(len(shares)) if options.share is None else options.share
        if not 1 <= share <= len(shares):
            parser.error(f"there are shares 1 to {len(shares)}")
        print(f"rotation: share {share} of {len(shares)}", flush=True)
        due = shares[share - 1] + changed(rotation)
        selected = [job for job in jobs if job.tag == "slow" or job in due]
    if options.list:
        for job in selected:
            print(f"{job.expected_seconds:4d} s  {job.tag:8}  {' '.join(job.command)}")
        return 0

    LOGS.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(WORKERS) as pool:
        results = list(pool.map(run, [job for job in selected if job.name not in ALONE]))
    results += [run(job) for job in selected if job.name in ALONE]
    write_durations(jobs, results)
    if options.results:
        options.results.write_text(report(results))
    else:
        print(report(results), end="")
    return 1 if any(one.failed for one in results) else 0


if __name__ == "__main__":
    sys.exit(main())
