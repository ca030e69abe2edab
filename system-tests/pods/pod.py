"""One pod: the image's process in namespaces of its own, watched as the kubelet does it."""
import contextlib
import http.client
import os
import shutil
import signal
import ssl
import subprocess
import threading
import time
from pathlib import Path

SANDBOX = Path(__file__).with_name("sandbox.sh")


def unverified():
    """The kubelet does not look at certificates either."""
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


class Pod:
    """From its creation to its deletion. The container starts anew when it ends.

    `volumes` has a directory for each volume, by name; `say` tells what happens.
    """

    def __init__(self, template, name, network, directory, volumes, say):
        self.name, self.ready, self.ready_since, self.restarts = name, False, 0.0, 0
        self.ports = template.ports
        self._template, self._network, self._say = template, network, say
        self._directory = Path(directory)
        self._volumes = volumes
        self._environment = template.environment(name)
        # There is no cgroup with the memory limit, which the heap is a part of. And several nodes share few processors,
        # which the optimizing compiler would have for itself for minutes.
        self._environment["KQ_JVM_OPTS"] = f"-XX:MaxRAM={os.environ['MEMORY']} -XX:TieredStopAtLevel=1"
        self._namespace, self.address = network.join()
        self._deleted = threading.Event()
        self._process = None
        self._prepare()
        self._start()
        self._kubelet = threading.Thread(target=self._watch, daemon=True)
        self._kubelet.start()

    def _prepare(self):
        shutil.rmtree(self._directory, ignore_errors=True)
        for part in ("root", "tmp"):
            (self._directory / part).mkdir(parents=True)
        os.chown(self._directory / "tmp", self._template.user, self._template.user)
        # The pod's own name is in its hosts file, as the kubelet writes it; all others are asked for.
        full = f"{self.name}.{self._template.service}.kq.svc.cluster.local"
        hosts = f"127.0.0.1\tlocalhost\n{self.address}\t{full}\t{self.name}\n"
        (self._directory / "hosts").write_text(hosts)

    def _start(self):
        mounts = [f"{self._directory / 'hosts'}=/etc/hosts", "/etc/resolv.conf=/etc/resolv.conf"]
        for volume, path in self._template.mounts():
            mounts.append(f"{self._volumes.get(volume, self._directory / 'tmp')}={path}")
        words = ["/usr/bin/nsenter", f"--net=/run/netns/{self._namespace}", "/usr/bin/unshare", "--mount", "--uts"]
        words += ["/usr/bin/bash", str(SANDBOX), self.name, str(self._template.user)]
        words += [str(self._template.image.root), str(self._directory / "root"), *mounts, "--", *self._template.command]
        with open(self.log, "ab") as log:
            self._process = subprocess.Popen(
                words, env=self._environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    @property
    def log(self):
        return self._directory.parent / (self.name + ".log")

    def _watch(self):
        """Probes, and restarts, until the pod is deleted."""
        probes = {name: self._template.probe(name + "Probe") for name in ("startup", "readiness", "liveness")}
        failed, due, started = dict.fromkeys(probes, 0), dict.fromkeys(probes, 0.0), False
        while not self._deleted.wait(0.1):
            if self._process.poll() is not None:
                self.ready = started = False
                self._again()
                failed = dict.fromkeys(probes, 0)
            for name in ("readiness", "liveness") if started else ("startup",):
                if time.monotonic() < due[name]:
                    continue
                answers = self._ask(probes[name])
                due[name] = time.monotonic() + probes[name].period
                failed[name] = 0 if answers else failed[name] + 1
                if name == "readiness" and answers != self.ready and (answers or failed[name] >= probes[name].failures):
                    self.ready, self.ready_since = answers, time.monotonic()
                    self._say(f"{self.name} is {'ready' if answers else 'not ready any more'}")
                elif name == "startup":
                    started = answers
                if name != "readiness" and failed[name] >= probes[name].failures:
                    self._say(f"{self.name} does not answer its {name} probe: killed")
                    self.signal(signal.SIGKILL)
                    failed[name] = 0

    def _ask(self, probe):
        kind = http.client.HTTPConnection
        more = {}
        if probe.encrypted:
            kind, more = http.client.HTTPSConnection, {"context": unverified()}
        connection = kind(self.address, probe.port, timeout=probe.timeout, **more)
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connection):
            connection.request("GET", probe.path)
            return 200 <= connection.getresponse().status < 400
        return False

    def _again(self):
        """At once the first time, then after pauses: CrashLoopBackOff."""
        self._say(f"{self.name} ended with {self._process.returncode}, and is started again")
        pause = 0 if self.restarts == 0 else min(300, 10 * 2 ** (self.restarts - 1))
        if not self._deleted.wait(pause):
            self.restarts += 1
            self._start()

    def run(self, *command, **more):
        """As `kubectl exec`: in the container, as its user."""
        words = ["/usr/bin/nsenter", "--target", str(self._process.pid), "--mount", "--uts", "--net", "--root", "--wd"]
        words += ["--setgid", str(self._template.user), "--setuid", str(self._template.user), "--", *command]
        return subprocess.run(words, env=self._environment, capture_output=True, text=True, **more)

    def signal(self, number):
        with contextlib.suppress(ProcessLookupError):
            self._process.send_signal(number)

    def delete(self, hook=True):
        """As Kubernetes does it: the hook, SIGTERM, and SIGKILL when the grace is over. How many seconds it took."""
        began = time.monotonic()
        self.ready = False
        self._end_watch()
        if hook and self._process.poll() is None:
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.run(*self._template.pre_stop, timeout=self._template.grace)
        self.signal(signal.SIGTERM)
        try:
            self._process.wait(max(2, self._template.grace - (time.monotonic() - began)))
        except subprocess.TimeoutExpired:
            self._say(f"{self.name} did not stop within its grace: killed")
            self.signal(signal.SIGKILL)
            self._process.wait()
        self._network.leave(self._namespace)
        return time.monotonic() - began

    def lose(self):
        """Its machine is gone: nobody hears from it again, and nobody is told."""
        self.ready = False
        self._end_watch()
        self._network.cut(self._namespace)
        self.signal(signal.SIGKILL)
        self._process.wait()
        self._network.leave(self._namespace)

    def _end_watch(self):
        self._deleted.set()
        self._kubelet.join()
