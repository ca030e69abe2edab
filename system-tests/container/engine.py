"""Does what Docker does for a container: umoci unpacks the image, bubblewrap runs it, and socat maps its ports.

This process's network namespace is the host. Containers are namespaces on a bridge, and a shared hosts file stands in for
Docker's DNS.
"""

import json
import os
import secrets
import signal
import subprocess
from collections.abc import Callable
from pathlib import Path
from time import monotonic, sleep
from typing import Any

from sources import Spec, dockerfile_health

SUBNET = "10.89.0"
TIMEOUT_SECONDS = 90
QUICK_JVM = "-XX:TieredStopAtLevel=1"  # no node here runs long enough to gain from the other compiler


def run(*command: str | Path, text: str = "", environment: dict[str, str] | None = None) -> str:
    """Returns the standard output of a command that must succeed."""
    done = subprocess.run(command, input=text, env=environment, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
    assert done.returncode == 0, f"{' '.join(map(str, command))}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def eventually(what: str, condition: Callable[[], bool]) -> None:
    deadline = monotonic() + TIMEOUT_SECONDS
    while not condition():
        assert monotonic() < deadline, f"timed out waiting for {what}"
        sleep(0.3)


def require_docker_manifest(layout: Path, oci_manifest: dict[str, Any]) -> None:
    """Docker's classic image store loads the blobs that manifest.json names, and rejects an archive without it."""
    if not (layout / "manifest.json").exists():
        raise SystemExit("FAIL docker load would reject the archive: it has no manifest.json")
    (image,) = json.loads((layout / "manifest.json").read_text())
    expected = ["blobs/" + blob["digest"].replace(":", "/") for blob in (oci_manifest["config"], *oci_manifest["layers"])]
    if [image["Config"], *image["Layers"]] != expected or not image["RepoTags"]:
        raise SystemExit(f"FAIL manifest.json does not describe the image of index.json: {image}")


class Engine:
    """The unpacked image, the network and the volumes."""

    def __init__(self, archive: Path, directory: Path) -> None:
        self.directory = directory
        self.files = directory / "image"
        self.hosts = directory / "hosts"
        self.containers: dict[int, Container] = {}  # by the last byte of their address
        self.host_aliases: list[str] = []  # services that run on the host
        self._unpack(archive)
        self.user: str = self.config["User"].partition(":")[0]
        Path("/run/netns").mkdir(exist_ok=True)
        run("mount", "-t", "tmpfs", "netns", "/run/netns")
        run("ip", "link", "set", "lo", "up")
        run("ip", "link", "add", "bridge0", "type", "bridge")
        run("ip", "address", "add", f"{SUBNET}.1/24", "dev", "bridge0")
        run("ip", "link", "set", "bridge0", "up")

    def _unpack(self, archive: Path) -> None:
        layout = self.directory / "layout"
        layout.mkdir()
        run("tar", "-xf", archive, "-C", layout)
        index = json.loads((layout / "index.json").read_text())
        index["manifests"][0]["annotations"] = {"org.opencontainers.image.ref.name": "kq"}
        (layout / "index.json").write_text(json.dumps(index))
        run("umoci", "raw", "unpack", "--image", f"{layout}:kq", self.files)

        def blob(digest: str) -> str:
            return (layout / "blobs" / digest.replace(":", "/")).read_text()

        manifest = json.loads(blob(index["manifests"][0]["digest"]))
        require_docker_manifest(layout, manifest)
        self.config = json.loads(blob(manifest["config"]["digest"]))["config"]
        for mount_point in ("proc", "dev"):
            (self.files / mount_point).mkdir(exist_ok=True)
        (self.files / "etc/hosts").touch()

    def start(self, spec: Spec) -> "Container":
        """Like Docker, gives it the lowest free address."""
        number = min(set(range(2, 255)) - self.containers.keys())
        container = self.containers[number] = Container(self, spec, number)
        self.write_hosts()
        container.start()
        return container

    def remove_all(self) -> None:
        for container in list(self.containers.values()):
            container.remove()

    def volume(self, name: str, path: str) -> Path:
        """A new volume gets the owner of the image's directory."""
        volume = self.directory / f"volume-{name}"
        if not volume.exists():
            run("cp", "-a", f"{self.files}{path}", volume)
        return volume

    def write_hosts(self) -> None:
        """In place, so that running containers see the change."""
        entries = [f"{one.address} {one.hostname} {one.spec.name}\n" for one in self.containers.values()]
        entries += [f"{SUBNET}.1 {name}\n" for name in self.host_aliases]
        self.hosts.write_text("127.0.0.1 localhost\n" + "".join(entries))


class Container:
    """Runs as the image's user, without capabilities, on a read-only root, with its entry point as process 1."""

    def __init__(self, engine: Engine, spec: Spec, number: int) -> None:
        self._engine, self.spec, self._number = engine, spec, number
        self._id = secrets.token_hex(6)
        self._log = engine.directory / f"{spec.name}-{self._id}.log"
        self.address = f"{SUBNET}.{number}"
        self.hostname = spec.hostname or self._id
        self._environment = dict(variable.split("=", 1) for variable in engine.config["Env"])
        self._environment |= {"HOSTNAME": self.hostname, "KQ_JVM_OPTS": QUICK_JVM, **spec.environment}
        self._link = f"v{self._id}"
        run("ip", "netns", "add", self._id)
        run("ip", "link", "add", self._link, "type", "veth", "peer", "name", "eth0", "netns", self._id)
        run("ip", "link", "set", self._link, "master", "bridge0", "up")
        run("ip", "-n", self._id, "link", "set", "eth0", "address", f"02:42:00:00:00:{number:02x}", "up")
        run("ip", "-n", self._id, "link", "set", "lo", "up")
        run("ip", "-n", self._id, "address", "add", f"{self.address}/24", "dev", "eth0")

    def start(self) -> None:
        engine = self._engine
        mounts = ["--ro-bind", str(engine.files), "/", "--proc", "/proc", "--dev", "/dev", "--ro-bind", str(engine.hosts), "/etc/hosts"]
        for name, path in self.spec.volumes.items():
            mounts += ["--bind", str(engine.volume(name, path)), path]
        for path, options in self.spec.tmpfs.items():
            tmpfs = engine.directory / f"tmpfs-{secrets.token_hex(6)}"
            tmpfs.mkdir()
            run("mount", "-t", "tmpfs", "-o", f"noexec,nosuid,nodev,{options}", "tmpfs", tmpfs)  # Docker's defaults
            mounts += ["--bind", str(tmpfs), path]
        variables = [word for name, value in self._environment.items() for word in ("--setenv", name, value)]
        command = engine.config["Entrypoint"] + (self.spec.arguments or engine.config.get("Cmd") or [])
        information, writer = os.pipe()
        words = ["nsenter", f"--net=/run/netns/{self._id}", "--setuid", engine.user, "--setgid", engine.user]
        words += ["bwrap", "--unshare-user", "--unshare-pid", "--as-pid-1", "--unshare-uts", "--hostname", self.hostname]
        words += [*mounts, "--chdir", engine.config["WorkingDir"], "--clearenv", *variables, "--info-fd", str(writer)]
        with self._log.open("w") as log:
            self._process = subprocess.Popen([*words, *command], stdin=subprocess.DEVNULL, stdout=log, stderr=log, pass_fds=[writer])
        os.close(writer)
        with open(information) as stream:
            described = stream.read()
        assert described, self.log()
        self._pid: int = json.loads(described)["child-pid"]
        self._proxies = [
            subprocess.Popen(
                ["socat", f"TCP-LISTEN:{port.published},bind={port.host_address},fork,reuseaddr", f"TCP:{self.address}:{port.target}"],
                stderr=subprocess.DEVNULL,
                start_new_session=True,
            )
            for port in self.spec.ports
        ]

    def log(self) -> str:
        return self._log.read_text()

    def exec(self, *command: str, text: str = "") -> str:
        """As `docker exec`."""
        user = self._engine.user
        words = ["/usr/bin/nsenter", "--target", str(self._pid), "--mount", "--uts", "--net", "--pid", "--root", "--wd"]
        return run(*words, "--setuid", user, "--setgid", user, "--", *command, text=text, environment=self._environment)

    def beside(self, *command: str, text: str = "") -> str:
        """Runs a program of this machine with the container's network and names."""
        sandbox = ["bwrap", "--dev-bind", "/", "/", "--ro-bind", str(self._engine.hosts), "/etc/hosts"]
        return run("nsenter", f"--net=/run/netns/{self._id}", *sandbox, *command, text=text)

    def is_healthy(self) -> bool:
        assert self._process.poll() is None, f"{self.spec.name} has exited:\n{self.log()[-2000:]}"
        try:
            self.exec(*(self.spec.health or dockerfile_health()))
        except AssertionError:
            return False
        return True

    def await_health(self) -> None:
        eventually(f"the health check of {self.spec.name}", self.is_healthy)

    def signal(self, number: int) -> None:
        if self._process.poll() is None:
            os.kill(self._pid, number)

    def wait(self, seconds: int = TIMEOUT_SECONDS) -> int:
        """Returns the exit code, and closes the port mappings."""
        code = self._process.wait(seconds)
        while self._proxies:
            proxy = self._proxies.pop()
            os.killpg(proxy.pid, signal.SIGKILL)
            proxy.wait()
        return code

    def stop(self) -> None:
        """As `docker stop`, but fails where Docker would send SIGKILL."""
        self.signal(signal.SIGTERM)
        self.await_clean_stop()

    def await_clean_stop(self) -> None:
        code = self.wait(self.spec.stop_seconds)
        assert code == 128 + signal.SIGTERM and " Stopped" in self.log().splitlines()[-1], self.log()[-2000:]

    def remove(self) -> None:
        self.signal(signal.SIGKILL)
        self.wait()
        run("ip", "link", "delete", self._link)
        run("ip", "netns", "delete", self._id)
        del self._engine.containers[self._number]
        self._engine.write_hosts()
