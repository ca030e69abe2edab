"""Checks of the image in place of Kafka's: the Compose files in kafka/, and start scripts."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import mkdtemp

from engine import Container, Engine, eventually, run
from sources import Port, Spec, compose

FILES = Path(__file__).resolve().parent / "kafka"
READY = "Transitioning from RECOVERY to RUNNING"
HOST = ("-b", "localhost:9092")
PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def await_ready(container: Container) -> None:
    eventually(f"the start of {container.spec.name}", lambda: READY in container.log() or "error: " in container.log())
    assert READY in container.log(), container.log()[-2000:]


def up(engine: Engine, name: str) -> list[Container]:
    containers = [engine.start(spec) for spec in compose(FILES / f"{name}.yaml")]
    for container in containers:
        await_ready(container)
        container.await_health()
    return containers


def round_trip(*options: str) -> None:
    run("kcat", *options, "-P", "-t", "orders", text="first\n")
    assert run("kcat", *options, "-G", "billing", "-X", "auto.offset.reset=earliest", "-c", "1", "orders").split() == ["first"]


def cannot_write(*options: str) -> None:
    try:
        run("kcat", *options, "-X", "message.timeout.ms=2000", "-P", "-t", "orders", text="denied\n")
    except AssertionError:
        return
    raise AssertionError(f"kcat wrote with {options}")


def kafka_file_of_one_node_keeps_its_retention_and_its_volume(engine: Engine) -> None:
    [node] = up(engine, "single")
    round_trip(*HOST)
    assert " retention.ms=-1" in node.exec("kafka-configs.sh", "--describe", "--all", "--topic", "orders")
    node.stop()
    node.remove()
    up(engine, "single")
    assert run("kcat", *HOST, "-C", "-t", "orders", "-e").split() == ["first"]


def kafka_files_with_two_listeners_serve_both(engine: Engine) -> None:
    for name, inner in (("listeners", "kafka:9094"), ("zookeeper", "kafka:29092")):
        [node] = up(engine, name)
        round_trip(*HOST)
        assert f"broker 1 at {inner}" in node.beside("kcat", "-b", inner, "-L")
        node.remove()


@contextmanager
def zookeeper(engine: Engine) -> Iterator[None]:
    """Starts empty, like a service without a volume."""
    command = ["java", "-XX:TieredStopAtLevel=1", "-Dzookeeper.admin.enableServer=false", "-cp", "/usr/share/java/zookeeper.jar"]
    command += ["org.apache.zookeeper.server.ZooKeeperServerMain", "2181", mkdtemp(dir=engine.directory)]
    with (engine.directory / "zookeeper.log").open("w") as log, subprocess.Popen(command, stdout=log, stderr=log) as server:
        engine.host_aliases.append("zookeeper")
        engine.write_hosts()
        try:
            yield
        finally:
            engine.host_aliases.clear()
            server.kill()


def is_refused_as_second(broker: Container) -> None:
    assert broker.wait() == 2 and "would form a second cluster" in broker.log(), broker.log()[-2000:]
    broker.remove()


def kafka_brokers_of_one_zookeeper_never_form_two_clusters(engine: Engine) -> None:
    with zookeeper(engine):
        [node] = up(engine, "zookeeper-minimal")
        node.beside("kcat", "-b", "kafka:9092", "-P", "-t", "orders", text="first\n")
        node.stop()
        node.remove()
        copy = replace(node.spec, name="second", ports=[], volumes={"second": "/bitnami"})
        is_refused_as_second(engine.start(replace(copy, environment={**copy.environment, "KAFKA_CFG_BROKER_ID": "2"})))
        # The same broker may start on a new volume, but not twice.
        reset = engine.start(replace(node.spec, volumes={"reset": "/bitnami"}))
        await_ready(reset)
        is_refused_as_second(engine.start(replace(copy, volumes={"replica": "/bitnami"})))
        reset.remove()
    with zookeeper(engine):
        [node] = up(engine, "zookeeper-minimal")
        assert node.beside("kcat", "-b", "kafka:9092", "-C", "-t", "orders", "-e").split() == ["first"]
        # To this broker 1, ZooKeeper's name appears only after its start.
        early = engine.start(replace(copy, environment={"KAFKA_BROKER_ID": "1", "KAFKA_CFG_ZOOKEEPER_CONNECT": "late:2181"}))
        await_ready(early)
        engine.host_aliases.append("late")
        engine.write_hosts()
        is_refused_as_second(early)


def kafka_file_of_three_nodes_forms_one_cluster(engine: Engine) -> None:
    up(engine, "cluster")
    round_trip(*HOST)
    assert "3 brokers" in run("kcat", *HOST, "-L")
    assert run("kcat", "-b", "localhost:9096", "-C", "-t", "orders", "-e").split() == ["first"]


def kafka_file_with_sasl_enforces_logins_and_acls(engine: Engine) -> None:
    secrets = engine.volume("secrets", "/etc/kafka/secrets")
    (secrets / "jaas.conf").write_text(f'KafkaServer {{ {PLAIN_MODULE} user_admin="blue horse" user_guest="lamp"; }};')
    (secrets / "guest.properties").write_text(
        f'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config={PLAIN_MODULE} username="guest" password="lamp";'
    )
    [node] = up(engine, "sasl")
    sasl = (*HOST, "-Xsecurity.protocol=SASL_PLAINTEXT", "-Xsasl.mechanism=PLAIN")
    round_trip(*sasl, "-Xsasl.username=admin", "-Xsasl.password=blue horse")
    cannot_write(*sasl, "-Xsasl.username=guest", "-Xsasl.password=lamp")
    cannot_write(*HOST)
    assert "blue horse" not in node.log()


def kafka_file_with_tls_presents_its_key_store(engine: Engine) -> None:
    secrets = engine.volume("secrets", "/etc/kafka/secrets")
    (secrets / "credentials").write_text("changeit\n")
    keytool = ("keytool", "-keystore", secrets / "kafka.p12", "-storepass", "changeit")
    run(*keytool, "-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "san=dns:localhost")
    run(*keytool, "-exportcert", "-rfc", "-file", secrets / "ca.pem")
    up(engine, "tls")
    round_trip(*HOST, "-Xsecurity.protocol=SSL", f"-Xssl.ca.location={secrets}/ca.pem")
    cannot_write(*HOST)


def kafka_file_with_pem_files_requires_a_certificate(engine: Engine) -> None:
    certs = engine.volume("pem", "/bitnami/kafka") / "config/certs"
    certs.mkdir(parents=True)
    key, certificate = certs / "kafka.keystore.key", certs / "kafka.keystore.pem"
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost", "-keyout", key, "-out", certificate)
    key.chmod(0o644)
    (certs / "kafka.truststore.pem").write_text(certificate.read_text())
    [node] = up(engine, "pem")
    tls = (*HOST, "-Xsecurity.protocol=SSL", f"-Xssl.ca.location={certificate}")
    round_trip(*tls, f"-Xssl.certificate.location={certificate}", f"-Xssl.key.location={key}")
    cannot_write(*tls)
    assert "Nothing to format" in node.log() and "PRIVATE KEY" not in node.log()


def kafka_start_script_edits_the_steps_and_adds_a_user(engine: Engine) -> None:
    """What the modules of Testcontainers for Go, Python and Node do between them, and an edit of the settings."""
    steps = "/etc/confluent/docker"
    script = f"""
        . {steps}/bash-config
        zookeeper-server-start zookeeper.properties &
        sed -i /ZOOKEEPER/d {steps}/configure
        echo "kafka-storage format -t id --add-scram 'SCRAM-SHA-512=[name=app,password=lamp]'" >>{steps}/configure
        {steps}/configure
        sed -i s/retention.hours=1/retention.hours=720/ /etc/kafka/kafka.properties
        {steps}/launch
    """
    environment = {
        "KAFKA_ZOOKEEPER_CONNECT": "localhost:2181",
        "KAFKA_ADVERTISED_LISTENERS": "SASL_PLAINTEXT://localhost:9092",
        "KAFKA_SASL_ENABLED_MECHANISMS": "SCRAM-SHA-512",
        "KAFKA_LOG_RETENTION_HOURS": "1",
    }
    volumes = {"steps": steps, "steps-settings": "/etc/kafka", "steps-data": "/var/lib/kq"}
    node = engine.start(Spec("steps", None, ["sh", "-c", script], environment, [Port("0.0.0.0", 9092, 9092)], volumes))
    await_ready(node)
    assert "[KafkaServer id=1] started" in node.log() and "Kafka Server started" in node.log()
    assert "log.retention=720h" in node.log()
    round_trip(*HOST, "-Xsecurity.protocol=SASL_PLAINTEXT", "-Xsasl.mechanism=SCRAM-SHA-512", "-Xsasl.username=app", "-Xsasl.password=lamp")


def kafka_init_scripts_run_until_a_start_succeeds(engine: Engine) -> None:
    directory = "/docker-entrypoint-initdb.d"
    script = engine.volume("init", directory) / "count.sh"
    spec = Spec("init", arguments=["/entrypoint.sh", "/run.sh"], volumes={"init": directory, "init-data": "/bitnami"})
    script.write_text("false\n")
    failed = engine.start(spec)
    assert failed.wait() == 2 and "count.sh failed" in failed.log(), failed.log()
    script.write_text("echo ran >>/bitnami/runs\n")
    assert engine.start(replace(spec, environment={"KAFKA_NUM_PARTITIONS": "many"})).wait() == 2
    for _ in range(2):
        node = engine.start(spec)
        await_ready(node)
        assert node.exec("cat", "/bitnami/runs").split() == ["ran", "ran"]
        node.stop()


KAFKA_CHECKS = (
    kafka_file_of_one_node_keeps_its_retention_and_its_volume,
    kafka_files_with_two_listeners_serve_both,
    kafka_brokers_of_one_zookeeper_never_form_two_clusters,
    kafka_file_of_three_nodes_forms_one_cluster,
    kafka_file_with_sasl_enforces_logins_and_acls,
    kafka_file_with_tls_presents_its_key_store,
    kafka_file_with_pem_files_requires_a_certificate,
    kafka_start_script_edits_the_steps_and_adds_a_user,
    kafka_init_scripts_run_until_a_start_succeeds,
)
