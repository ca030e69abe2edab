"""The results of one commit's jobs, as JSON lines. Nothing is overwritten, so a later pass hides no failure."""

import contextlib
import json
from dataclasses import asdict, dataclass
from pathlib import Path


@dataclass(frozen=True)
class Result:
    name: str
    seconds: int
    passed: int
    failed: int
    skipped: int
    excerpt: str


def append(file: Path, result: Result) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("a") as lines:
        # The newline comes first, to end a line that an interrupted run has left incomplete.
        lines.write("\n" + json.dumps(asdict(result)))


def read(file: Path) -> dict[str, Result]:
    """Each job's first failure, or else its latest result."""
    results: dict[str, Result] = {}
    for line in file.read_text().splitlines() if file.exists() else []:
        with contextlib.suppress(json.JSONDecodeError):
            result = Result(**json.loads(line))
            if result.name not in results or not results[result.name].failed:
                results[result.name] = result
    return results
