package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KafkaTranslationTest {

    private static List<String> translate(String text) throws IOException {
        return Translated.of(text).lines();
    }

    /** The settings of the translation, which a node has to accept. */
    private static List<String> settings(String text) throws IOException {
        Translated translated = Translated.of(text);
        var _ = translated.resolve();
        return translated.settings();
    }

    private static final String TIERED =
            """
            node.id=1
            log.dirs=/data
            remote.log.storage.system.enable=true
            remote.log.storage.manager.class.name=io.aiven.kafka.tieredstorage.RemoteStorageManager
            rsm.config.storage.s3.bucket.name=history
            rsm.config.key.prefix=prod/
            rsm.config.storage.s3.region=eu-west-1
            rsm.config.storage.aws.access.key.id=TOPSECRET
            rsm.config.storage.aws.secret.access.key=TOPSECRET
            """;

    @Test
    void translatesTheBucketOfTieredStorageWithoutItsKeys() throws IOException {
        assertThat(settings(TIERED))
                .contains(
                        "remote.storage.url=s3://history/prod-kq",
                        "remote.storage.region=eu-west-1");
        assertThat(Translated.of(TIERED).text())
                .contains("KQ_CONF_REMOTE_STORAGE_ACCESS_KEY", "KQ_CONF_REMOTE_STORAGE_SECRET_KEY")
                .doesNotContain("TOPSECRET");
        assertThat(settings(TIERED.replace("enable=true", "enable=false")))
                .noneMatch(setting -> setting.startsWith("remote."));
    }

    @Test
    void leavesTieredStorageUnresolvedThatItWouldWeakenOrLeak() throws IOException {
        Translated translated =
                Translated.of(
                        TIERED
                                + "rsm.config.encryption.enabled=true\n"
                                + "rsm.config.storage.s3.endpoint.url=https://a:TOPSECRET@s3\n");

        assertThat(translated.errors()).contains("does not encrypt", "has credentials");
        assertThat(translated.text() + translated.errors()).doesNotContain("TOPSECRET");
    }

    @Test
    void translatesAClusterNodeWithItsValues() throws IOException {
        assertThat(
                        settings(
                                """
                                process.roles=broker,controller
                                node.id=2
                                broker.id=2
                                controller.quorum.voters=1@a:9093, 2@b:9093, 3@c:9093
                                listeners=CLIENT://:9094,INTERNAL://:9092,RAFT://b:9093
                                advertised.listeners=INTERNAL://b:9092,CLIENT://b.example.com:443
                                controller.listener.names=RAFT
                                inter.broker.listener.name=INTERNAL
                                listener.security.protocol.map=CLIENT:SASL_SSL,INTERNAL:SSL,RAFT:SSL
                                log.dirs=/a\\\\b,/c \\#1
                                num.partitions=6
                                num.io.threads=8
                                log.retention.hours=720
                                offsets.retention.minutes=20160
                                message.max.bytes=5242880
                                listener.name.client.ssl.client.auth=required
                                sasl.enabled.mechanisms=SCRAM-SHA-512
                                """))
                .containsExactly(
                        "process.roles=auto",
                        "node.id=2",
                        "metadata.peers=1@a:9095,2@b:9095,3@c:9095",
                        "listeners=0.0.0.0:9092",
                        "named.listeners=KAFKA_CLIENT://0.0.0.0:9094",
                        "node.listener=b:9095",
                        "metadata.listener=b:9093",
                        "tls.ca=/etc/kq/ca.pem",
                        "tls.cert=/etc/kq/node.pem",
                        "tls.key=/etc/kq/node.key",
                        "ssl.enabled.protocols=TLSv1.2,TLSv1.3",
                        "auth.bootstrap.users.file=/etc/kq/users",
                        "advertised.listeners=b:9092",
                        "advertised.named.listeners=KAFKA_CLIENT://b.example.com:443",
                        "default.listener.name=INTERNAL",
                        "listener.security.protocol.map=KAFKA_CLIENT:SASL_SSL,INTERNAL:SSL",
                        "data.dirs=/a\\\\b,/c \\#1",
                        "num.partitions=6",
                        "log.retention=720h",
                        "offsets.retention=20160m",
                        "max.message.bytes=5242880",
                        "listener.name.kafka_client.ssl.client.auth=required",
                        "sasl.enabled.mechanisms=SCRAM-SHA-512");
    }

    @Test
    void aControllerKeepsItsRoleAndGetsAClientListener() throws IOException {
        assertThat(settings("process.roles=controller\nlisteners=CONTROLLER://:9093"))
                .containsExactly(
                        "process.roles=controller",
                        "listeners=0.0.0.0:9092",
                        "node.listener=0.0.0.0:9094",
                        "metadata.listener=0.0.0.0:9093");
        assertThat(translate("process.roles=controller")).as("a node's own setting").isEmpty();
    }

    @Test
    void advertisedListenerAloneImpliesKafkasDefaultListener() throws IOException {
        assertThat(settings("advertised.listeners=PLAINTEXT://a:9092"))
                .containsExactly("advertised.listeners=a:9092", "listeners=0.0.0.0:9092");
    }

    @Test
    void translatesKafkasOwnReplicaSelectorOnly() throws IOException {
        String key = "replica.selector.class=";
        assertThat(settings(key + "org.apache.kafka.common.replica.RackAwareReplicaSelector"))
                .containsExactly("replica.selector=rack");
        assertThat(settings(key)).containsExactly("replica.selector=leader");
        assertThat(translate(key + "com.example.Nearest"))
                .singleElement()
                .asString()
                .contains("no plug-ins");
    }

    @Test
    void retentionFollowsKafkasPrecedence() throws IOException {
        String kafkas = "num.io.threads=8\n";
        assertThat(settings(kafkas + "log.retention.ms=5\nlog.retention.hours=7"))
                .containsExactly("log.retention=5ms");
        assertThat(settings(kafkas + "log.retention.hours=7\nlog.retention.minutes=6"))
                .containsExactly("log.retention=6m");
        assertThat(settings(kafkas + "log.retention.hours=-1")).containsExactly("log.retention=-1");
    }

    @Test
    void topicDefaultsKeepKafkasNames() throws IOException {
        assertThat(settings("broker.id=1\nmin.insync.replicas=2\nlog.cleanup.policy=compact"))
                .containsExactly(
                        "node.id=1", "min.insync.replicas=2", "log.cleanup.policy=compact");
    }

    @Test
    void tuningValueThatIsNotKnownBecomesAComment() throws IOException {
        assertThat(
                        translate(
                                """
                                num.io.threads=${env:THREADS}
                                num.partitions=3 # or more
                                my.setting=hunter2
                                """))
                .allMatch(line -> line.startsWith("# ") && !line.contains("hunter2"))
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .contains("no config providers")
                                        .doesNotContain("${"),
                        line -> assertThat(line).contains("not translated"),
                        line -> assertThat(line).endsWith("unknown setting"));
    }

    @Test
    void nodesOwnSettingsAreNeverTranslated() throws IOException {
        for (ConfigKey<?> key : KeyCatalog.ALL) {
            assertThat(translate(key.name() + "=" + key.defaultText())).as(key.name()).isEmpty();
        }
    }

    @Test
    void liveChangeSuggestsTheUsersValueToo() {
        assertThatThrownBy(() -> LiveChange.check("log.retention.hours", Optional.of("720")))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e ->
                                assertThat(e.metadata())
                                        .containsEntry("suggestion", "log.retention=720h"));
    }
}
