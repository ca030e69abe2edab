"""Reads what is to be run from the files that users run it from: the Dockerfile, compose.yaml and the manual."""

import argparse
import json
import os
import re
import shlex
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Port:
    host_address: str
    published: int
    target: int


@dataclass(frozen=True)
class Spec:
    """One container. `volumes` maps a volume's name to its path, and `tmpfs` a path to its mount options."""

    name: str
    hostname: str | None = None
    arguments: list[str] = field(default_factory=list)
    environment: dict[str, str] = field(default_factory=dict)
    ports: list[Port] = field(default_factory=list)
    volumes: dict[str, str] = field(default_factory=dict)
    tmpfs: dict[str, str] = field(default_factory=lambda: {"/tmp": "exec"})
    health: list[str] | None = None
    stop_seconds: int = 10


def dockerfile() -> dict[str, str]:
    """The arguments of the last stage's instructions. Of a repeated instruction, those of the last."""
    text = (CHECKOUT / "Dockerfile").read_text().replace("\\\n", " ")
    return dict(re.findall(r"(?m)^([A-Z]+) +(.*)$", text.rpartition("\nFROM ")[2]))


def dockerfile_health() -> list[str]:
    command: list[str] = json.loads(dockerfile()["HEALTHCHECK"].partition(" CMD ")[2])
    return command


def documented(prefix: str) -> list[str]:
    """The words after the prefix, of the first such command in docs/deploy/install.md or docs/deploy/containers.md."""
    pages = ("docs/deploy/install.md", "docs/deploy/containers.md")
    text = "".join((CHECKOUT / page).read_text() for page in pages).replace("\\\n", " ")
    line = next(line for line in text.splitlines() if line.startswith(prefix + " "))
    return shlex.split(line.removeprefix(prefix), comments=True)


def docker_run(words: list[str]) -> Spec:
    """Fails on an option that it would not apply."""
    parser = argparse.ArgumentParser(prog="docker run", allow_abbrev=False)
    parser.add_argument("-d", action="store_true", required=True)
    parser.add_argument("--name", required=True)
    for option in ("-e", "-p", "-v"):
        parser.add_argument(option, action="append", default=[])
    parser.add_argument("image")
    parser.add_argument("arguments", nargs=argparse.REMAINDER)
    run = parser.parse_args(words)
    return Spec(
        name=run.name,
        arguments=run.arguments,
        environment=dict(variable.split("=", 1) for variable in run.e),
        ports=[_port(mapping) for mapping in run.p],
        volumes=dict(volume.split(":") for volume in run.v),
    )


def compose(file: Path) -> list[Spec]:
    """Compose itself validates the file."""
    command = ["docker-compose", "--file", str(file), "config", "--format", "json"]
    config = subprocess.run(command, env={"PATH": os.environ["PATH"]}, capture_output=True, text=True, check=False)
    assert config.returncode == 0 and not config.stderr, config.stderr
    return [
        Spec(
            name=name,
            hostname=service.get("hostname"),
            arguments=service.get("command") or [],
            environment=service["environment"],
            ports=[Port(port.get("host_ip", "0.0.0.0"), int(port["published"]), port["target"]) for port in service["ports"]],
            volumes={volume["source"]: volume["target"] for volume in service.get("volumes", [])},
            tmpfs=_tmpfs(service.get("tmpfs", ["/tmp:exec"])),
            health=_health(*service["healthcheck"]["test"]),
            stop_seconds=_seconds(service.get("stop_grace_period", "10s")),
        )
        for name, service in json.loads(config.stdout)["services"].items()
    ]


def _health(form: str, *words: str) -> list[str]:
    return ["sh", "-c", *words] if form == "CMD-SHELL" else list(words)


def _port(mapping: str) -> Port:
    *address, published, target = mapping.split(":")
    return Port(address[0] if address else "0.0.0.0", int(published), int(target))


def _tmpfs(mounts: list[str]) -> dict[str, str]:
    return {path: options for path, _, options in (mount.partition(":") for mount in mounts)}


def _seconds(duration: str) -> int:
    return sum(int(number) * {"m": 60, "s": 1}[unit] for number, unit in re.findall(r"(\d+)([ms])", duration))
