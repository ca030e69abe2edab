"""The checks of run.sh, which starts this in new namespaces: checks.py OCI_ARCHIVE DIRECTORY."""

import http.client
import json
import os
import re
import signal
import subprocess
import sys
import traceback
from dataclasses import replace
from pathlib import Path

from engine import Container, Engine, run
from kafka_images import KAFKA_CHECKS
from mirrors import MIRROR_CHECKS
from sources import CHECKOUT, Spec, compose, docker_run, dockerfile, documented

WARNING = "this development node is not secured"
SCHEMA = {"schema": '"string"'}
CODECS = ("zstd", "lz4", "snappy")
# Long enough for a client to compress them.
RECORDS = [f"{codec} {'x' * 200}" for codec in CODECS]

# How version 0.2.0 was documented to run.
RELEASED_COMMAND = (
    "-d --name kq -v released:/var/lib/kq -p 9092:9092 -e KQ_CONF_NODE_ID=0 -e KQ_CONF_LISTENERS=0.0.0.0:9092"
    " -e KQ_CONF_ADVERTISED_LISTENERS=localhost:9092 -e KQ_CONF_SECURITY_INSECURE=true kq"
)


def request(port: int, path: str, body: object = None, origin: str | None = None) -> tuple[int, str]:
    """As a browser on the host sends it, from a page of the same port unless another origin is given."""
    headers = {"Content-Type": "application/json", "Origin": origin or f"http://localhost:{port}"}
    connection = http.client.HTTPConnection("localhost", port, timeout=60)
    connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body), headers)
    response = connection.getresponse()
    return response.status, response.read().decode()


def status_by_name(port: int, path: str, name: str) -> int:
    """The status of a request to localhost that has another name in its Host header."""
    connection = http.client.HTTPConnection("localhost", port, timeout=60)
    connection.request("GET", path, headers={"Host": f"{name}:{port}"})
    return connection.getresponse().status


def succeeds(port: int, path: str, body: object = None) -> str:
    status, text = request(port, path, body)
    assert status == 200, f"{path}: {status} {text}"
    return text


def brokers(listing: str) -> list[str]:
    """The advertised addresses in the output of `kcat -L -J`."""
    return sorted(broker["name"] for broker in json.loads(listing)["brokers"])


def kcat_consume(address: str) -> tuple[str, ...]:
    return ("kcat", "-C", "-b", address, "-t", "orders", "-e", "-q")


def kq_consume(address: str) -> list[str]:
    return ["consume", "-b", address, "--topic", "orders", "--from-beginning", "--until-end"]


def has_records(output: str) -> None:
    assert sorted(output.splitlines()) == sorted(RECORDS), output


def write_from_host(client: int, console: int, registry: int) -> None:
    assert "<html" in succeeds(console, "/")
    assert request(console, "/api/v1/topics", {"name": "other"}, "http://example.org")[0] == 403
    succeeds(console, "/api/v1/topics", {"name": "orders", "partitionCount": len(CODECS)})
    succeeds(registry, "/subjects/customers-value/versions", SCHEMA)
    for name, status in (("kq", 200), ("host.docker.internal", 200), ("example.org", 421)):
        for path in ("/api/v1/topics", "/metrics", "/subjects"):
            assert status_by_name(console, path, name) == status, (name, path)
        assert status_by_name(registry, "/subjects", name) == status, name
    for partition, (codec, record) in enumerate(zip(CODECS, RECORDS, strict=True)):
        run("kcat", "-P", "-b", f"localhost:{client}", "-t", "orders", "-p", str(partition), "-z", codec, text=record)


def read_from_host(engine: Engine, client: int, registry: int) -> None:
    has_records(run(*kcat_consume(f"localhost:{client}")))
    has_records(run(engine.files / "opt/kq/bin/kq", *kq_consume(f"localhost:{client}")))
    assert json.loads(succeeds(registry, "/subjects/customers-value/versions/1"))["schema"] == SCHEMA["schema"]


def read_from_another_container(engine: Engine, address: str, expected_brokers: list[str]) -> None:
    client = engine.start(Spec("client", arguments=kq_consume(address)))
    assert client.wait() == 0 and all(record in client.log() for record in RECORDS), client.log()
    assert brokers(client.beside("kcat", "-L", "-J", "-b", address)) == expected_brokers
    has_records(client.beside(*kcat_consume(address)))
    client.remove()


def start(engine: Engine, *specs: Spec) -> list[Container]:
    containers = [engine.start(spec) for spec in specs]
    for container in containers:
        container.await_health()
    return containers


def image_starts_as_the_dockerfile_says(engine: Engine) -> None:
    instructions = dockerfile()
    assert engine.config["Entrypoint"] == json.loads(instructions["ENTRYPOINT"])
    assert not engine.config.get("Cmd") and "CMD" not in instructions
    assert (engine.config["User"], engine.config["WorkingDir"]) == (instructions["USER"], instructions["WORKDIR"])
    assert engine.user != "0"


def compose_accepts_the_file_of_three_nodes(_: Engine) -> None:
    assert [spec.name for spec in compose(CHECKOUT / "compose.yaml")] == ["kq-0", "kq-1", "kq-2"]


def development_node_serves_the_host_and_other_containers(engine: Engine) -> None:
    spec = docker_run(documented("docker run"))
    assert not spec.environment and not spec.arguments
    (node,) = start(engine, spec)
    assert WARNING in node.log()
    write_from_host(9092, 8080, 8081)
    read_from_host(engine, 9092, 8081)
    node.exec(*documented("docker exec")[1:])
    assert "orders" in node.exec("kafka-topics.sh", "--bootstrap-server", "localhost:9092", "--list")
    read_from_another_container(engine, "kq:19092", [f"{node.hostname}:19092"])
    node.signal(signal.SIGSTOP)
    assert not node.is_healthy()
    node.signal(signal.SIGCONT)
    node.stop()


def configured_node_does_not_become_a_development_node(engine: Engine) -> None:
    spec = docker_run(RELEASED_COMMAND.split())
    (node,) = start(engine, spec)
    assert WARNING not in node.log()
    assert brokers(run("kcat", "-L", "-J", "-b", "localhost:9092")) == ["localhost:9092"]
    node.stop()
    node.remove()
    node = engine.start(replace(spec, environment={}))
    assert node.wait() == 2 and "belongs to a configured node" in node.log(), node.log()


def health_check_follows_the_settings_file_and_tls(engine: Engine) -> None:
    volumes = {"secured": "/var/lib/kq"}
    certificates = engine.start(Spec("certs", arguments=["certs", "dev"], volumes=volumes))
    assert certificates.wait() == 0, certificates.log()
    settings = "node.id=0\ntls.ca=kq-certs/ca.pem\ntls.cert=kq-certs/node-0.pem\ntls.key=kq-certs/node-0.key\n"
    # The image of deploy/image.sh has no OpenSSL. A listener on loopback has no TLS.
    host = "0.0.0.0" if (engine.files / "usr/bin/openssl").exists() else "127.0.0.1"
    (engine.volume("secured", "/var/lib/kq") / "kq.properties").write_text(f"{settings}admin.listener = {host}:8443\n")
    start(engine, Spec("kq", arguments=["server", "start", "--config", "kq.properties"], volumes=volumes))


CHECKS = (
    image_starts_as_the_dockerfile_says,
    compose_accepts_the_file_of_three_nodes,
    development_node_serves_the_host_and_other_containers,
    configured_node_does_not_become_a_development_node,
    health_check_follows_the_settings_file_and_tls,
)


def main(archive: str, directory: str) -> int:
    engine = Engine(Path(archive), Path(directory))
    status = 0
    for check in (*CHECKS, *MIRROR_CHECKS, *KAFKA_CHECKS):
        name = check.__name__.replace("_", " ")
        if not re.search(os.environ.get("ONLY", ""), name):
            continue
        try:
            check(engine)
            print(f"ok   {name}", flush=True)
        except (AssertionError, OSError, subprocess.TimeoutExpired):
            print(f"FAIL {name}\n{traceback.format_exc()}", flush=True)
            status = 1
        engine.remove_all()
    return status


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
