"""Runs jobs as processes, and reads their results from their output."""

import contextlib
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from record import Result
from schedule import Job, next_job

TIMEOUT_SECONDS_MIN = 1200
POLL_SECONDS = 0.1
THREAD_DUMP_SECONDS = 3


def junit_count(output: str, pattern: str) -> int:
    return sum(int(count) for count in re.findall(rf"^\[ *(\d+) (?:{pattern}) *\]$", output, re.MULTILINE))


def excerpt(output: str) -> str:
    """JUnit's list of failures without the frames of libraries, or the failed lines and the end of a script's output."""
    lines = output.splitlines()
    start = next((i for i, line in enumerate(lines) if line.startswith("Failures (")), None)
    if start is None:
        shown = [line for line in lines[:-15] if line.startswith(("FAIL", "[ERROR"))][:15] + lines[-15:]
    else:
        shown = [line for line in lines[start:] if not re.match(r" +(org|java|jdk)\.\S+\(", line)][:30]
    return "\n".join(line[:300] for line in shown)


class RunningJob:
    def __init__(self, job: Job, root: Path, logs: Path) -> None:
        self.job = job
        self.log = logs / f"{job.name}.log"
        self.began = time.monotonic()
        # No script may rebuild the jars that other jobs are using. Through env, a missing program fails only its job.
        command = ["env", "NO_BUILD=1", f"JUNIT_REPORTS={logs / 'reports' / job.name}", *job.command]
        with self.log.open("w") as file:
            # In a process group of its own, so that its nodes can be stopped with it.
            self.process = subprocess.Popen(
                command, cwd=root, stdin=subprocess.DEVNULL, stdout=file, stderr=file, start_new_session=True
            )

    def stop(self) -> int:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        return self.process.wait()

    def dump_threads(self) -> None:
        """On SIGQUIT each JVM prints its threads and continues."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGQUIT)
            time.sleep(THREAD_DUMP_SECONDS)

    def poll(self) -> Result | None:
        """The result, once the job has ended or timed out."""
        seconds = round(time.monotonic() - self.began)
        is_running = self.process.poll() is None
        if is_running and seconds < max(TIMEOUT_SECONDS_MIN, 3 * self.job.expected_seconds):
            return None
        if is_running:
            self.dump_threads()
        succeeded = self.stop() == 0 and not is_running
        output = self.log.read_text(errors="replace") + (f"\nerror: stopped after {seconds} s" if is_running else "")
        passed = junit_count(output, "tests successful") + len(re.findall(r"^ok ", output, re.MULTILINE))
        skipped = junit_count(output, "tests skipped|tests aborted|containers skipped|containers aborted")
        failed = 0 if succeeded else max(1, junit_count(output, "tests failed|containers failed"))
        if succeeded and passed + skipped == 0:
            passed = 1  # A script that reports only by its exit code.
        return Result(self.job.name, seconds, passed, failed, skipped, excerpt(output) if failed else "")


def run_jobs(
    jobs: list[Job],
    workers: int,
    root: Path,
    logs: Path,
    on_result: Callable[[Job, Result], None],
    startable: Callable[[list[Job]], list[Job]] = list,
) -> list[Job]:
    """Starts only the waiting jobs that `startable` selects, and returns those that never started."""
    logs.mkdir(parents=True, exist_ok=True)
    waiting = list(jobs)
    running: dict[Job, RunningJob] = {}
    try:
        while True:
            while job := next_job(startable(waiting), list(running), workers):
                waiting.remove(job)
                running[job] = RunningJob(job, root, logs)
            if not running:
                return waiting
            time.sleep(POLL_SECONDS)
            for one in list(running.values()):
                if result := one.poll():
                    del running[one.job]
                    on_result(one.job, result)
    finally:
        for one in running.values():
            one.stop()
