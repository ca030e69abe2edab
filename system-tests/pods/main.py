"""Runs cases on one cluster and has all that its clients were told judged. Called by run.sh, in namespaces of its own."""
import os
import signal
import subprocess
import sys
import time
import traceback
from pathlib import Path

from cases import CASES
from cluster import Cluster, NotSeen, say
from load import Load, java
from template import Image, Template

ALL_MAX = 45 * 60


def founded(cluster):
    """All pods of the manifests at once; what it saw."""
    began = time.monotonic()
    ordinals = range(cluster.template.replicas)
    cluster.create(*ordinals)
    cluster.await_ready(*ordinals)
    cluster.await_health()
    ids = {cluster.kq(ordinal, "cluster", "id").strip() for ordinal in ordinals}
    if len(ids) != 1:
        raise NotSeen(f"{len(ids)} clusters instead of one: {ids}")
    return f"one cluster of {len(ordinals)} pods, available after {time.monotonic() - began:.0f} s"


def run(cluster, load, names):
    """What each case saw. None: it failed, and those after it were not run."""
    seen = {}
    for name in names:
        about, case = CASES[name]
        say(f"== {name}: {about}")
        load.ask("fault", -1, name)
        try:
            saw = case(cluster, load)
            load.ask("healed", name)
            load.settle()
            seen[name] = saw
        except (NotSeen, subprocess.TimeoutExpired) as failure:
            say(f"{name}: {failure}")
            seen[name] = None
            break
        except (OSError, LookupError, ValueError):  # something has another form than the case takes it to have
            say(f"{name}: {traceback.format_exc()}")
            seen[name] = None
            break
    return seen


def dumps(cluster, work):
    """What is on each volume."""
    written = {}
    for ordinal in range(cluster.template.replicas):
        written[ordinal] = work / f"dump-{ordinal}.jsonl"
        words = [os.environ["KQ"], "inspect", str(cluster.claim(ordinal) / "data"), "--topic", "faults", "--records", "-o", "jsonl"]
        with open(written[ordinal], "w") as file:
            subprocess.run(words, stdout=file, check=True)
    return written


def tell(well, what):
    print("ok   " if well else "FAIL ", what, flush=True)


def give_up(*_):
    """As the first process of its namespace, this one is not ended by a signal that it does not handle."""
    raise NotSeen(f"all of it took more than {ALL_MAX // 60} minutes")


def main():
    work, names = Path(sys.argv[1]), sys.argv[2:]
    stall_max = float(os.environ["STALL_MAX"])
    signal.signal(signal.SIGALRM, give_up)
    signal.alarm(ALL_MAX)
    image = Image(os.environ["IMAGE"], work / "image")
    versions = {name: Template.read(work / f"{name}.json", image) for name in ("this", "closed", "external")}
    certificates = work / "certificates" if versions["this"].projected() else None
    cluster = Cluster(versions, work, certificates)
    tell(True, f"start: {founded(cluster)}")
    words = java(os.environ["KQ_HOME"], os.environ["ROOT"])
    load = Load(words, work, [cluster.client_address(o) for o in cluster.pods], certificates)
    load.settle()
    seen = run(cluster, load, names)
    counts = load.finish()
    cluster.stop()
    verdict, good, gaps = load.judge(dumps(cluster, work))
    for (name, saw), (stall, failed) in zip(seen.items(), gaps):
        well = saw is not None and failed == 0 and stall <= stall_max
        good = good and well
        tell(well, f"{name}: {saw or 'see above'}; {failed} failed writes, longest stall {stall:.1f} s")
    for name in names[len(seen):]:
        tell(False, f"{name}: not run")
    tell(good, f"history: {counts}; {verdict}")
    return 0 if good else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except NotSeen as failure:
        tell(False, failure)
        sys.exit(1)
