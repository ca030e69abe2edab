"""Checks of mirrors in the image, whose JDK has only the modules that kq needs."""

from pathlib import Path

from engine import Container, Engine, eventually, run
from kafka_images import PLAIN_MODULE
from sources import Spec

# The chart mounts its volumes here too.
SOURCES = "/etc/kq/mirrors"
PLUGINS = "/opt/kq/plugins"

PLUGIN = "package vendor; public class VendorLogin extends org.apache.kafka.common.security.plain.PlainLoginModule {}"
SOURCE_FILE = """bootstrap.servers=old:9092
security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.jaas.config=vendor.VendorLogin required username=admin password=secret;
"""
KCAT_LOGIN = ("-Xsecurity.protocol=SASL_PLAINTEXT", "-Xsasl.mechanism=PLAIN", "-Xsasl.username=admin", "-Xsasl.password=secret")


def start_node(engine: Engine, name: str, settings: dict[str, str], volumes: dict[str, str]) -> Container:
    common = {"NODE_ID": "0", "LISTENERS": "0.0.0.0:9092", "ADVERTISED_LISTENERS": f"{name}:9092", "SECURITY_INSECURE": "true"}
    environment = {f"KQ_CONF_{key}": value for key, value in (common | settings).items()}
    node = engine.start(Spec(name, environment=environment, volumes={f"{name}-data": "/var/lib/kq", **volumes}))
    node.await_health()
    return node


def build_plugin(engine: Engine, jar: Path) -> None:
    source = engine.directory / "VendorLogin.java"
    source.write_text(PLUGIN)
    kafka = next((engine.files / "opt/kq/lib").glob("kafka-clients-*.jar"))
    run("javac", "--release", "17", "-cp", kafka, "-d", engine.directory, source)
    run("jar", "--create", "--file", jar, "-C", engine.directory, "vendor")


def succeeds(node: Container, *command: str) -> bool:
    try:
        node.beside(*command)
    except AssertionError:
        return False
    return True


def mirror_logs_in_with_a_mounted_plugin(engine: Engine) -> None:
    old = start_node(engine, "old", {"AUTH_PASSWORD_ENABLED": "true", "AUTH_BOOTSTRAP_USERS": "admin=secret"}, {})
    eventually("the first user", lambda: succeeds(old, "kcat", "-L", "-b", "old:9092", *KCAT_LOGIN))
    (engine.volume("old-data", "/var/lib/kq") / "login").write_text(SOURCE_FILE.replace("vendor.VendorLogin required", PLAIN_MODULE))
    old.exec("kq", "topics", "--create", "--topic", "orders", "--command-config", "/var/lib/kq/login")
    old.beside("kcat", "-P", "-b", "old:9092", "-t", "orders", *KCAT_LOGIN, text="first\n")

    for mount_point in (SOURCES, PLUGINS):
        (engine.files / mount_point.removeprefix("/")).mkdir(parents=True, exist_ok=True)  # as Docker does
    (engine.volume("sources", SOURCES) / "old.properties").write_text(SOURCE_FILE)
    new = start_node(engine, "new", {"MIRROR_CONFIG_DIR": SOURCES}, {"sources": SOURCES, "plugins": PLUGINS})
    create = ("kq", "mirror", "create", "old")
    try:
        refusal = new.exec(*create)
    except AssertionError as error:
        refusal = str(error)
    assert "VendorLogin is missing" in refusal and PLUGINS in refusal, refusal

    build_plugin(engine, engine.volume("plugins", PLUGINS) / "login.jar")
    new.exec(*create)
    assert new.beside("kcat", "-C", "-b", "new:9092", "-t", "orders", "-c", "1").split() == ["first"]


MIRROR_CHECKS = (mirror_logs_in_with_a_mounted_plugin,)
