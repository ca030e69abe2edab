"""kcat, as a Kafka client of the cluster: outside it, behind one load balancer per pod."""

import contextlib
import subprocess
import tempfile
from collections.abc import Iterator

from cluster import Cluster, NotSeen
from network import Network, forwarded

OUTSIDE = "outside"


class Kcat:
    """Connects as the administrator. `prefix` is a command that runs kcat in another place."""

    def __init__(self, cluster: Cluster, bootstrap: str, prefix: list[str]) -> None:
        self._cluster = cluster
        self._command = [*prefix, "kcat", "-b", bootstrap]
        if certificates := cluster.certificates:
            for setting in (
                "security.protocol=SSL",
                "ssl.endpoint.identification.algorithm=https",
                f"ssl.ca.location={certificates}/ca.pem",
                f"ssl.certificate.location={certificates}/client-admin.pem",
                f"ssl.key.location={certificates}/client-admin.key",
            ):
                self._command += ["-X", setting]

    def _run(self, *arguments: str, text: str = "") -> list[str]:
        ran = subprocess.run(
            [*self._command, *arguments], input=text, capture_output=True, text=True, timeout=90, check=False
        )
        if ran.returncode != 0:
            raise NotSeen(f"kcat {' '.join(arguments)} exited with {ran.returncode}: {ran.stderr.strip()}")
        return ran.stdout.splitlines()

    def round_trip(self, topic: str) -> str:
        """Writes to partitions on every broker, and reads them back in a group."""
        self._cluster.kq(0, "topics", "--create", "--topic", topic, "--partitions", "6")
        sent = [f"key-{n}:value-{n}" for n in range(100)]
        self._run("-P", "-t", topic, "-K", ":", text="\n".join(sent) + "\n")
        received = self._run("-G", topic, "-X", "auto.offset.reset=earliest", "-c", "100", "-f", "%k:%s\\n", topic)
        if sorted(received) != sorted(sent):
            raise NotSeen(f"kcat read {len(received)} records, and not the {len(sent)} that it wrote")
        brokers = sorted(line.split()[3] for line in self._run("-L") if line.startswith("  broker "))
        return f"kcat wrote and read {len(sent)} records at {', '.join(brokers)}"


@contextlib.contextmanager
def behind_load_balancers(cluster: Cluster) -> Iterator[Kcat]:
    """A client that reaches only the overlay's Services, by the DNS names that the operator gives them."""
    Network.alone(OUTSIDE)
    with contextlib.ExitStack() as stack:
        hosts = stack.enter_context(tempfile.NamedTemporaryFile("w", buffering=1))
        pods = {pod.name: pod for pod in cluster.pods.values()}
        for number, name in enumerate(pods, start=2):
            service = cluster.template.one("Service", f"{name}-external")["spec"]
            selected = pods[service["selector"]["statefulset.kubernetes.io/pod-name"]]
            port = service["ports"][0]
            target = (selected.address, cluster.template.ports[port["targetPort"]])
            stack.enter_context(forwarded(OUTSIDE, port["port"], target, f"127.0.0.{number}"))
            hosts.write(f"127.0.0.{number} {name}.kq.example.org\n")
        with_hosts = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', hosts.name]
        yield Kcat(cluster, f"kq-0.kq.example.org:{port['port']}", ["nsenter", f"--net=/run/netns/{OUTSIDE}", *with_hosts])
