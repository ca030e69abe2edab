"""Decides which jobs a run includes, and when each starts. Nothing here reads a file or a clock."""

import math
from dataclasses import dataclass

SHARE_SECONDS = 360
# A rotation job of up to this duration is due every time.
SHORT_SECONDS = 40
ROTATION_DEADLINE_SECONDS = 3600
# Other jobs are left out only when the run is about to exceed its limit of 90 minutes.
SHORT_DEADLINE_SECONDS = 4800

# A test and its three nodes.
PROCESSES_PER_WORKER = 4
BYTES_PER_WORKER = 3 << 30
# Each test JVM needs one of FreePorts' ranges.
WORKERS_MAX = 8
WHOLE_MACHINE = WORKERS_MAX * PROCESSES_PER_WORKER


@dataclass(frozen=True)
class Job:
    name: str
    tag: str
    command: tuple[str, ...]
    expected_seconds: int
    processes: int

    @property
    def rotates(self) -> bool:
        return self.tag == "rotation" and self.expected_seconds > SHORT_SECONDS

    @property
    def deadline_seconds(self) -> int:
        """From the start of CI. It applies only to a job that may be left out."""
        return ROTATION_DEADLINE_SECONDS if self.rotates else SHORT_DEADLINE_SECONDS


def worker_count(cores: int, memory_bytes: int) -> int:
    return max(1, min(cores, memory_bytes // BYTES_PER_WORKER, WORKERS_MAX))


def total_seconds(jobs: list[Job]) -> int:
    return sum(job.expected_seconds for job in jobs)


def divide(jobs: list[Job]) -> list[list[Job]]:
    """Every job is in exactly one share, and no share is empty unless there is no job."""
    count = min(len(jobs), math.ceil(total_seconds(jobs) / SHARE_SECONDS))
    shares: list[list[Job]] = [[] for _ in range(max(1, count))]
    for job in sorted(jobs, key=lambda job: (-job.expected_seconds, job.name)):
        min(shares, key=total_seconds).append(job)
    return shares


def priority(job: Job) -> tuple[bool, bool, int, int, str]:
    """Class archives speed up later jobs, and large clusters start while small jobs are left to run beside them."""
    size = max(job.processes, PROCESSES_PER_WORKER)
    return ("--archive" not in job.command, size == WHOLE_MACHINE, -size, -job.expected_seconds, job.name)


def next_job(waiting: list[Job], running: list[Job], workers: int) -> Job | None:
    """The job to start now, if any. One that is too large for the machine runs alone."""
    if len(running) >= workers:
        return None
    free = workers * PROCESSES_PER_WORKER - sum(job.processes for job in running)
    fitting = [job for job in waiting if job.processes <= free or not running]
    return min(fitting, key=priority) if fitting else None


def slowdown(taken_seconds: dict[Job, int]) -> float:
    """How much longer than expected the finished jobs took. At least 1, so that a few quick jobs cannot cause a late start."""
    return max(1.0, sum(taken_seconds.values()) / max(1, total_seconds(list(taken_seconds))))


def ending_in_time(jobs: list[Job], elapsed_seconds: float, factor: float) -> list[Job]:
    return [job for job in jobs if elapsed_seconds + job.expected_seconds * factor <= job.deadline_seconds]


def estimate_seconds(jobs: list[Job], workers: int) -> int:
    waiting = list(jobs)
    ends: dict[Job, int] = {}
    now = 0
    while waiting or ends:
        if job := next_job(waiting, list(ends), workers):
            waiting.remove(job)
            ends[job] = now + job.expected_seconds
        else:
            now = ends.pop(min(ends, key=lambda running: ends[running]))
    return now
