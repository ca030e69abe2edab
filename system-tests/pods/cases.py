"""What a cluster lives through. Each case says what it saw; what it does not see in time raises NotSeen."""
import json
import socket
import time

from client import Client
from cluster import NotSeen, adding_to, await_that, print_cases
from kafka_client import behind_load_balancers
from network import Network, forwarded
from pod import unverified

CASES = {}
case = adding_to(CASES)


def metadata_leader(load):
    return int(load.ask("metadata-leader"))


@case("a pod's machine is gone without a word; the pod comes back elsewhere, with its volume")
def reschedule(cluster, load):
    lost = (metadata_leader(load) + 1) % 3
    former = cluster.pods[lost].address
    cluster.lose(lost)
    load.ask("bit", f"nobody answers at {former}")
    time.sleep(5)  # nobody is as quick as this; it is enough for the others to go on without it
    cluster.create(lost)
    cluster.await_ready(lost)
    cluster.await_health()
    return f"kq-{lost} moved from {former} to {cluster.pods[lost].address}"


@case("3 pods become 5, replicas move there; 5 become 3 again, each emptied first")
def scale(cluster, load):
    cluster.create(3, 4)
    cluster.await_ready(3, 4)
    cluster.kq(0, "reassign", "--execute", "--broker-list", "0,1,2,3,4", "--wait", "--no-input", seconds=180)
    load.ask("bit", "replicas moved to new pods")
    moved = [int(line.split()[4]) for line in cluster.kq(0, "node", "status").splitlines()[-2:]]
    if not all(moved):
        raise NotSeen(f"replicas on the new pods: {moved}")
    for ordinal in (4, 3):
        cluster.kq(0, "node", "decommission", str(ordinal), "--no-input", seconds=180)
        cluster.delete(ordinal)
        cluster.kq(0, "node", "unregister", str(ordinal), "--no-input")
        cluster.delete_claim(ordinal)
    cluster.await_health()
    return f"{sum(moved)} replicas went to kq-3 and kq-4, and back"


@case("certificates are renewed: the Secrets change, and no pod is started anew")
def renew(cluster, load):
    if not cluster.certificates:
        load.ask("bit", "there are none")
        return "nothing: the overlay has no certificates"
    before = {ordinal: _shown(pod) for ordinal, pod in cluster.pods.items()}
    cluster.certificates = cluster.certificates.with_name("renewed")
    cluster.write_secrets()
    began = time.monotonic()
    for ordinal, pod in cluster.pods.items():
        await_that(f"{pod.name} shows its new certificate", 60, lambda: _shown(pod) != before[ordinal])
    load.ask("bit", "new certificates are shown")
    return f"all pods showed new ones within {time.monotonic() - began:.0f} s"


def _shown(pod):
    """The certificate that clients are shown."""
    context = unverified()
    context.set_alpn_protocols(["h2"])
    with socket.create_connection((pod.address, pod.ports["client"]), 5) as plain:
        with context.wrap_socket(plain) as connection:
            return connection.getpeercert(binary_form=True)


@case("kubectl port-forward: a client that reaches kq-0 only makes a topic, writes, reads by a group, and sees its lag")
def port_forward(cluster, load):
    Network.alone("laptop")
    client = Client(cluster, "admin", "laptop")
    load.ask("bit", "kq-1 cannot be reached: " + client.cannot_reach(cluster.pods[1].address))
    first, second = [f"line {n}" for n in range(100)], [f"later {n}" for n in range(20)]
    with forwarded("laptop", cluster.template.ports["client"], (cluster.pods[0].address, cluster.template.ports["client"])):
        client.kq("topics", "--create", "--topic", "outside", "--partitions", "6")
        client.kq("produce", "--topic", "outside", "--producer-property", "acks=all", lines=first)
        read = client.kq("consume", "--topic", "outside", "--group", "laptop", "--from-beginning", "--until-end")
        if sorted(read) != sorted(first):
            raise NotSeen(f"{len(read)} lines came back of {len(first)}")
        client.kq("produce", "--topic", "outside", "--producer-property", "acks=all", lines=second)
        group = json.loads(client.kq("groups", "--describe", "--group", "laptop", "-o", "jsonl")[0])
        lag = sum(partition["lag"] for partition in group["partitions"])
        if lag != len(second):
            raise NotSeen(f"a lag of {lag}, not of {len(second)}")
    return f"{len(first)} lines went there and back, then a lag of {lag}; slowest command {client.slowest:.1f} s"


@case("overlays/closed takes the place of overlays/prod: alice goes on by the ACLs that she was given before, a stranger does not")
def close(cluster, load):
    if not cluster.certificates:
        load.ask("bit", "nobody can say who they are")
        return "nothing: the overlay has no certificates"
    alice, stranger = Client(cluster, "alice"), Client(cluster)
    cluster.kq(0, "topics", "--create", "--topic", "orders", "--partitions", "6")
    cluster.kq(0, "acls", "--add", "--allow-principal", "User:alice", "--producer", "--topic", "orders")
    cluster.kq(0, "acls", "--add", "--allow-principal", "User:alice", "--consumer", "--topic", "orders", "--group", "billing")
    cluster.template = cluster.versions["closed"]
    cluster.roll()
    load.ask("bit", "all nodes ask who is there")
    lines = [f"order {n}" for n in range(100)]
    alice.kq("produce", "--topic", "orders", "--producer-property", "acks=all", lines=lines)
    read = alice.kq("consume", "--topic", "orders", "--group", "billing", "--from-beginning", "--until-end")
    if sorted(read) != sorted(lines):
        raise NotSeen(f"alice read {len(read)} lines of {len(lines)}")
    alice.refused("produce", "--topic", "faults", lines=["not hers"])
    told = stranger.refused("consume", "--topic", "orders", "--from-beginning", "--until-end")
    return f"alice wrote and read {len(lines)} lines; a stranger is told: {told}"


@case("overlays/external is rolled out: a Kafka client that reaches only its load balancers writes and reads")
def external(cluster, load):
    if not cluster.certificates:
        load.ask("bit", "there are no certificates")
        return "nothing: the overlay has no certificates"
    if "external" not in cluster.template.ports:
        cluster.template = cluster.versions["external"]
        cluster.roll()
    load.ask("bit", "all nodes have the listener")
    with behind_load_balancers(cluster) as kcat:
        return kcat.round_trip("kafka-outside")


if __name__ == "__main__":
    print_cases(CASES)
