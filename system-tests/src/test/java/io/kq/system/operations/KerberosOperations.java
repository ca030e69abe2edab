package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static io.kq.system.harness.KerberosRealm.LAPTOP;
import static io.kq.system.harness.KerberosRealm.SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.KqAdmin;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.KerberosRealm;
import io.kq.system.operations.load.KerberosLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Operations on the KDC and the nodes' keytab. */
record KerberosOperations(ClusterUnderLoad load, KerberosRealm realm, KerberosLoad clients) {
    static final Operation ROTATION =
            Operation.of(
                            "rotate-keytab",
                            "the KDC gets a new service key, and the nodes get it later",
                            (run, roles) -> run.kerberos().rotateKeytab())
                    .needing(Feature.KERBEROS);

    static final Operation OUTAGE =
            Operation.of(
                            "kill-kdc",
                            "kill -9 of the KDC, while clients with tickets connect",
                            (run, roles) -> run.kerberos().killKdc())
                    .needing(Feature.KERBEROS);

    private void rotateKeytab() throws IOException, InterruptedException, ExecutionException {
        load.begin("a new Kerberos key");
        realm.createNodeKey();
        Admin kafka = Admin.create(clients.kafkaSettings(LAPTOP));
        try (KqAdmin grpc = KqAdmin.open(clients.grpcConfig(LAPTOP))) {
            var overKafka = kafka.listTopics().names();
            var overGrpc = grpc.listTopicNames(false);
            eventually("health reports the keytab", TIMEOUT, this::isKeytabOutdated);
            assertThat(overKafka.isDone() || overGrpc.isDone()).as("a call has ended").isFalse();

            realm.installNodeKey();

            assertThat(overKafka.get()).contains(load.plan().topic());
            assertThat(overGrpc.get()).contains(load.plan().topic());
        } finally {
            kafka.close(Duration.ZERO);
        }
        eventually("the finding ends", TIMEOUT, () -> !isKeytabOutdated());
        load.tookEffect("new clients retried until the nodes had the key, and health said why");
    }

    private boolean isKeytabOutdated() {
        return load.admin().healthReport().join().findings().stream()
                .anyMatch(finding -> finding.code().equals("keytab_outdated"));
    }

    private void killKdc() throws IOException, InterruptedException, ExecutionException {
        load.begin("kill -9 of the KDC");
        realm.kdc().stop();
        assertThatThrownBy(this::logInOverGrpc).hasMessageContaining("the KDC cannot be reached");
        // It shares the running producer's tickets, but not its connections.
        try (Admin kafka = Admin.create(clients.kafkaSettings(SERVER))) {
            assertThat(kafka.listTopics().names().get()).contains(load.plan().topic());
        }
        var before = clients.counters();
        eventually(
                "both producers write",
                TIMEOUT,
                () ->
                        clients.counters().entrySet().stream()
                                .allMatch(now ->
                                        now.getValue() > before.getOrDefault(now.getKey(), 0L)));
        realm.kdc().start();
        logInOverGrpc();
        load.tookEffect("a new login failed, and clients with tickets connected and wrote");
    }

    private void logInOverGrpc() {
        try (KqAdmin grpc = KqAdmin.open(clients.grpcConfig(LAPTOP))) {
            assertThat(grpc.listTopicNames(false).join()).contains(load.plan().topic());
        }
    }
}
