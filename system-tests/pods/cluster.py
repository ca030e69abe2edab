"""A StatefulSet of pods in the namespace kq, with what else the manifests need: names, volumes, secrets."""
import os
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from network import DOMAIN, Names, Network
from pod import Pod

NAMESPACE = "kq"
READY_MAX = 180
UNREACHABLE = 5  # exit code of kq: no node answered
BEGAN = time.monotonic()


def say(text):
    print(f"{time.monotonic() - BEGAN:7.1f} s  {text}", file=sys.stderr, flush=True)


class NotSeen(Exception):
    """Something did not happen, or not in time; says what."""


def await_that(what, seconds, condition):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise NotSeen(f"{what}: not within {seconds} s")
        time.sleep(0.1)


def adding_to(cases):
    """Makes a decorator that takes a sentence and adds the function below it."""

    def case(about):
        def add(function):
            cases[function.__name__.replace("_", "-")] = (about, function)
            return function

        return add

    return case


def print_cases(cases):
    for name, (about, _) in cases.items():
        print(f"{name:<14}{about}")


class Cluster:
    """Pods by their ordinals.

    `versions`: their templates by overlay; `this` is what the cluster
    begins with. `certificates`: what `kq certs dev` made, for the Secrets; None: there are none.
    """

    def __init__(self, versions, directory, certificates):
        self.versions, self.network = versions, Network()
        self.template = versions["this"]  # of the pods that are created from now on
        self._directory, self.certificates = Path(directory), certificates
        self.pods = {}
        Names(self._addresses).start()
        self._mount_points()

    def _mount_points(self):
        """In the image, which all pods share. This process and its children ask the cluster's DNS too."""
        root = self.template.image.root
        for path in ["/proc", "/dev"] + [path for _, path in self.template.mounts()]:
            (root / path[1:]).mkdir(parents=True, exist_ok=True)
        for name in ("hosts", "resolv.conf"):
            (root / "etc" / name).touch()
        names = self._directory / "resolv.conf"
        names.write_text(Names.resolv_conf(NAMESPACE))
        subprocess.run(["mount", "--bind", names, "/etc/resolv.conf"], check=True)

    def _addresses(self, name):
        """Services as DNS tells them. The one for clients is no virtual address here, but those of the ready pods."""
        service, _, domain = name.partition(f".{NAMESPACE}.svc.{DOMAIN}")
        pods = list(self.pods.values())
        if not _ or domain:
            return None
        if service == self.template.name:
            return [pod.address for pod in pods if pod.ready]
        if service == self.template.service:
            return [pod.address for pod in pods]
        found = [pod.address for pod in pods if f"{pod.name}.{self.template.service}" == service]
        return found or None

    def client_address(self, ordinal):
        return f"{self.template.name}-{ordinal}.{self.template.service}.{NAMESPACE}.svc.{DOMAIN}:{self.template.ports['client']}"

    def claim(self, ordinal):
        """The directory of the pod's volume. It stays when the pod goes."""
        return self._directory / f"data-{self.template.name}-{ordinal}"

    def delete_claim(self, ordinal):
        shutil.rmtree(self.claim(ordinal))

    def _secrets(self, volume, sources):
        """A projected volume as the kubelet writes it: replaced as a whole, by one link."""
        place = self._directory / "secrets" / volume
        written = place / f"..{time.monotonic_ns()}"
        for source in sources:
            ordinal = source["name"].removeprefix(f"{self.template.name}-").removesuffix("-tls")
            keys = {"tls.crt": f"node-{ordinal}.pem", "tls.key": f"node-{ordinal}.key", "ca.crt": "ca.pem"}
            for item in source["items"]:
                file = written / item["path"]
                file.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(self.certificates / keys[item["key"]], file)
                os.chown(file, 0, self.template.user)
                file.chmod(0o440)
                link = place / Path(item["path"]).parts[0]
                if not link.is_symlink():
                    link.symlink_to(Path("..data") / link.name)
        (place / "..next").symlink_to(written.name)
        (place / "..next").rename(place / "..data")
        for former in place.glob("..[0-9]*"):
            if former != written:
                shutil.rmtree(former)
        return place

    def write_secrets(self):
        """Also what pods that run have mounted already."""
        return {volume: self._secrets(volume, sources) for volume, sources in self.template.projected().items()}

    def create(self, *ordinals):
        """Pods, all at once."""
        volumes = self.write_secrets()
        for ordinal in ordinals:
            claim = self.claim(ordinal)
            if not claim.exists():
                claim.mkdir()
                os.chown(claim, self.template.user, self.template.user)
            name = f"{self.template.name}-{ordinal}"
            self.pods[ordinal] = Pod(
                self.template, name, self.network, self._directory / name, {**volumes, "data": claim}, say)
            say(f"{name} is created, at {self.pods[ordinal].address}")

    def await_ready(self, *ordinals):
        """Until they are available: ready, and for as long as the manifests want it."""
        for ordinal in ordinals:
            pod = self.pods[ordinal]
            await_that(f"{pod.name} is ready", READY_MAX, lambda: pod.ready)
            await_that(
                f"{pod.name} stays ready", READY_MAX,
                lambda: pod.ready and time.monotonic() - pod.ready_since >= self.template.ready_seconds)

    def delete(self, ordinal, hook=True):
        seconds = self.pods[ordinal].delete(hook)
        del self.pods[ordinal]
        say(f"{self.template.name}-{ordinal} is gone after {seconds:.1f} s")
        return seconds

    def lose(self, ordinal):
        self.pods[ordinal].lose()
        del self.pods[ordinal]
        say(f"the machine of {self.template.name}-{ordinal} is gone")

    def roll(self):
        """As a StatefulSet takes an update: from the last to the first, each once the one before is available."""
        for ordinal in sorted(self.pods, reverse=True):
            self.delete(ordinal)
            self.create(ordinal)
            self.await_ready(ordinal)

    def kq(self, ordinal, *words, seconds=90):
        """A command in a pod; what it printed.

        A client looks 5 s for a node that answers. On a machine that has a dozen of JVMs on two processors that may be too
        short, and the same command is given again: each goes on from where it was.
        """
        end = time.monotonic() + seconds
        while True:
            ran = self.pods[ordinal].run("kq", *words, "--request-timeout", "60s", timeout=seconds)
            if ran.returncode == 0:
                return ran.stdout
            failure = f"kq {' '.join(words)} ended with {ran.returncode}: {(ran.stderr or ran.stdout).strip()}"
            if ran.returncode != UNREACHABLE or time.monotonic() > end:
                raise NotSeen(failure)
            say(failure)

    def await_health(self, seconds=120):
        said = ""

        def healthy():
            nonlocal said
            ran = self.pods[min(self.pods)].run("kq", "cluster", "health")
            said = (ran.stdout + ran.stderr).strip()
            return ran.returncode == 0

        try:
            await_that("kq cluster health finds nothing wrong", seconds, healthy)
        except NotSeen as failure:
            raise NotSeen(f"{failure}: {said}") from None

    def stop(self):
        """All at once, and without the hooks, which would wait for each other."""
        with ThreadPoolExecutor() as threads:
            list(threads.map(lambda ordinal: self.delete(ordinal, hook=False), list(self.pods)))
