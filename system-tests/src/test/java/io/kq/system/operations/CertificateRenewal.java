package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Makes a cluster outlive the certificates with which its nodes connected to each other. */
final class CertificateRenewal {

    /** A node looks for new files every ten seconds. */
    private static final Duration RELOAD = Duration.ofSeconds(11);

    /** The nodes must connect before it ends, also if their restart under load is slow. */
    private static final Duration SHORT_LIFETIME = TIMEOUT.plus(RELOAD);

    private final Certificates certificates;
    private final List<Certificates.Issued> longLived = new ArrayList<>();

    /** Gives the nodes, which have not started yet, certificates that outlast the run. */
    CertificateRenewal(Path directory, Cluster cluster)
            throws IOException, GeneralSecurityException {
        certificates = new Certificates(directory);
        for (NodeProcess node : cluster.nodes()) {
            longLived.add(equip(node));
        }
    }

    /** Gives a node a certificate that outlasts the run. */
    Certificates.Issued equip(NodeProcess node) throws IOException, GeneralSecurityException {
        Certificates.Issued issued = certificates.issue(node, Duration.ofDays(1));
        certificates.install(node, issued);
        return issued;
    }

    TlsFiles ofClients() {
        return certificates.ofClients();
    }

    void renew(ClusterUnderLoad load, Roles roles) throws IOException, GeneralSecurityException {
        List<NodeProcess> nodes = load.cluster().nodes();
        load.begin("renew certificates", roles.victim());
        nodes.forEach(NodeProcess::stop);
        Instant expiry = Instant.MIN;
        for (NodeProcess node : nodes) {
            Certificates.Issued shortLived = certificates.issue(node, SHORT_LIFETIME);
            certificates.install(node, shortLived);
            expiry = shortLived.expiry();
        }
        load.cluster().startDeadNodes();
        for (NodeProcess node : nodes) {
            certificates.install(node, longLived.get(node.id()));
        }
        Instant expired = expiry.plusSeconds(1);
        eventually(
                "the old certificates expire",
                SHORT_LIFETIME.plus(TIMEOUT),
                () -> Instant.now().isAfter(expired));
        assertThat(load.workload().awaitInSync(nodes.size(), TIMEOUT)).as("full ISRs").isTrue();
        NodeProcess controller = load.controller();
        controller.kill();
        load.awaitFailover(controller);
        assertThat(load.workload().awaitCommits(TIMEOUT)).as("commits").isTrue();
        load.tookEffect(
                "expired at " + expiry + "; then controller " + controller.id() + " failed over");
        controller.start();
    }
}
