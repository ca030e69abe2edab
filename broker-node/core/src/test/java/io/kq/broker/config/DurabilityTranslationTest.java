package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A translated node joins the same cluster and keeps the same records, or does not start. */
class DurabilityTranslationTest {

    private static final String LISTENERS = "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n";

    /** The lines are separated by semicolons. */
    private static Translated translate(String lines) throws IOException {
        return Translated.of(LISTENERS + lines.replace(';', '\n'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "controller.quorum.bootstrap.servers=localhost:9093,b:9093,c:9093",
                "controller.quorum.bootstrap.servers=other:9093",
                "controller.quorum.bootstrap.servers=localhost:9193",
                "controller.quorum.bootstrap.servers=localhost:9093;min.insync.replicas=2",
                "controller.quorum.voters=${env:VOTERS}",
                "controller.quorum.voters=a:9093,b:9093,c:9093",
                "controller.quorum.voters=1@a:9093,2@a:9193,3@a:9293",
                "process.roles=broker,controller;default.replication.factor=3",
                "zookeeper.connect=zk:2181",
                "zookeeper.connect=a:2181,b:2181;offsets.topic.replication.factor=1",
                "zookeeper.connect=localhost:2181;broker.id=2",
                "zookeeper.connect=zk:2181;offsets.topic.replication.factor=3",
                "log.retention.hours=${env:HOURS}",
                "log.retention.ms=-1 # forever",
                "log.retention.days=365",
                "LOG.RETENTION.HOURS=1",
                "log.local.retention.ms=${env:MS}",
                "log.cleanup.policy=\"compact\"",
                "log.cleaner.enable=false",
                "log.flush.interval.messages=${env:COUNT}",
                "offsets.retention.minutes=${env:MINUTES}",
                "min.insync.replicas=${env:ISR}",
                "default.replication.factor=3 # one per zone",
                "broker.rack=${env:ZONE}",
                "log.dirs=${env:DATA}",
                "remote.log.storage.system.enable=true",
                "confluent.log.placement.constraints={}",
                "process.roles=broker,controller;controller.quorum.voter=1@a:9093,2@b:9093,3@c:9093",
                "confluent.tier.enable=true"
            })
    void firstLineIsNamedAndStopsTheNode(String lines) throws IOException {
        Translated translated = translate(lines);

        assertThat(translated.errors()).contains("f line 2: ", "[UNRESOLVED_CONFIG]");
        assertThatThrownBy(translated::resolve).hasMessageContaining("unresolved");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "controller.quorum.bootstrap.servers=localhost:9093",
                "controller.quorum.bootstrap.servers=a:9093;advertised.listeners=PLAINTEXT://a:9092",
                "process.roles=broker,controller",
                "zookeeper.connect=localhost:2181/kafka;broker.id=0",
                "zookeeper.connect=zk:2181;broker.id=0;offsets.topic.replication.factor=1",
                "log.cleaner.enable=true;metadata.max.retention.ms=${env:MS}"
            })
    void singleNodeNeedsNoPeers(String lines) throws IOException {
        assertThat(translate(lines).resolve().find(NodeKeys.METADATA_PEERS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    zookeeper.connect=a:1,b:1;metadata.peers=1@a:7                            | 1@a:7
                    controller.quorum.voters=1@a:9093;node.listener=a:7                       | 1@a:7
                    controller.quorum.voters=1@a:9093;controller.quorum.bootstrap.servers=b:1 | 1@a:9094
                    """)
    void namedVotersSettleTheMembership(String lines, String peers) throws IOException {
        assertThat(translate(lines).errors()).isEmpty();
        assertThat(translate(lines).settings()).contains("metadata.peers=" + peers);
    }

    @ParameterizedTest
    @CsvSource({
        "connections.max.idle.ms=-1, connections.max.idle.ms=31536000000",
        "connections.max.idle.ms=5, connections.max.idle.ms=1000",
        "socket.request.max.bytes=524288000, socket.request.max.bytes=267386880",
        "replica.lag.time.max.ms=9223372036854775807, replica.lag.time.max=3600000",
        "max.connections=2000000, max.connections=1000000",
        "log.cleaner.io.max.bytes.per.second=1.7976931348623157E308, bytes.per.second="
    })
    void valueOutOfRangeBecomesTheNearest(String kafkas, String own) throws IOException {
        Translated translated = translate(kafkas);

        var _ = translated.resolve();
        assertThat(translated.text()).contains(own, "nearest valid value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.retention.check.interval.ms=99999999999999", "max.connections=0"})
    void valueThatKeepsRecordsOrDeniesClientsIsNeverChanged(String line) {
        assertThatThrownBy(() -> translate(line).resolve()).hasMessageContaining("out of range");
    }

    @ParameterizedTest
    @CsvSource({
        "zk:2181, zk:2181",
        "localhost:2181, localhost:2181",
        "localhost:2181, host-a:2181",
        "localhost:2181, zk1:2181",
        "zookeeper:2181;advertised.listeners=PLAINTEXT://kafka:9092, zookeeper:2181"
    })
    void noTwoBrokersOfAZooKeeperClusterBothStartAlone(String first, String second)
            throws IOException {
        for (List<String> ids :
                List.of(
                        List.of("0", "1"),
                        List.of("1", "0"),
                        List.of("1", "2"),
                        List.of("-1", "-1"),
                        List.of("", ""),
                        List.of("", "1"))) {
            assertThat(zooKeeperErrors(first, ids.get(0)) + zooKeeperErrors(second, ids.get(1)))
                    .as("ids %s", ids)
                    .contains("metadata.peers");
        }
    }

    private static String zooKeeperErrors(String address, String id) throws IOException {
        return translate(
                        "offsets.topic.replication.factor=1;zookeeper.connect="
                                + address
                                + (id.isEmpty() ? "" : ";broker.id=" + id))
                .errors();
    }
}
