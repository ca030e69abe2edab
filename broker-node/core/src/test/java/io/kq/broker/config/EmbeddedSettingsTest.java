package io.kq.broker.config;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedSettingsTest {

    /** The settings are separated by spaces. */
    private static List<String> translate(String settings) {
        Map<String, String> byKey =
                Arrays.stream(settings.split(" +"))
                        .map(setting -> setting.split("=", 2))
                        .collect(toMap(parts -> parts[0], parts -> parts[1]));
        return EmbeddedSettings.translate(byKey).entrySet().stream().map(Object::toString).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "transaction.state.log.num.partitions=1",
                "transaction.abort.timed.out.transaction.cleanup.interval.ms=500",
                "share.coordinator.threads=1",
                "group.share.enable=true",
                "port=9092",
                "host.name=localhost",
                "controlled.shutdown.enable=true",
                "log.cleaner.enable=false",
                "num.io.threads=2",
                "zookeeper.connect=zk:2181",
                "remote.log.storage.system.enable=true",
                "replica.fetch.max.bytes=5000000",
                "zookeeper.session.timeout.ms=30000",
                "inter.broker.listener.name=PLAINTEXT",
                "security.inter.broker.protocol=PLAINTEXT"
            })
    void whatANodeDoesNotNeedIsLeftOut(String setting) {
        assertThat(translate(setting)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    offsets.retention.minutes=5                  | offsets.retention=5m
                    broker.rack=a                                | rack.id=a
                    log.dir=target/kafka                         | data.dirs=target/kafka
                    log.dirs=a log.dir=b                         | data.dirs=a
                    listeners=PLAINTEXT://localhost:9092 port=1  | listeners=localhost:9092
                    listeners=EXTERNAL://:1,CONTROLLER://:2      | listeners=0.0.0.0:1
                    listeners=A://:1 listener.security.protocol.map=A:PLAINTEXT | listeners=0.0.0.0:1
                    advertised.listeners=PLAINTEXT://localhost:1 | listeners=localhost:1
                    advertised.listeners=PLAINTEXT://localhost:1 | advertised.listeners=localhost:1
                    """)
    void theRestIsTranslated(String kafkas, String own) {
        assertThat(translate(kafkas))
                .contains(own)
                .noneMatch(setting -> setting.startsWith("listener.security"));
    }

    @Test
    void aFreePortIsNotAdvertisedAsZero() {
        assertThat(translate("advertised.listeners=PLAINTEXT://localhost:0"))
                .noneMatch(setting -> setting.startsWith("advertised."));
    }

    @Test
    void aNodesOwnSettingsStayAsTheyAreBesideKafkas() {
        for (ConfigKey<?> key : KeyCatalog.ALL) {
            assertThat(EmbeddedSettings.translate(Map.of(key.name(), "a=b", "port", "1")))
                    .isEqualTo(Map.of(key.name(), "a=b"));
        }
    }

    @Test
    void anUnknownSettingIsLeftForTheNodeToReject() {
        assertThat(translate("num.partition=2 offsets.topic.colour.of.the.week=red port=1"))
                .containsExactly("num.partition=2", "offsets.topic.colour.of.the.week=red");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    offsets.topic.replication.factr=1   | did you mean offsets.topic.replication.factor?
                    transaction.state.log.min.irs=1     | did you mean transaction.state.log.min.isr?
                    listeners=SASL_PLAINTEXT://:1       | must be PLAINTEXT
                    listeners=PLAINTEXT://:1,SSL://:2   | must be PLAINTEXT
                    listeners=A://:1                    | protocol of the listener A is unknown
                    listeners=PLAINTEXT://localhost     | not a list of NAME://HOST:PORT
                    create.topic.policy.class.name=a.B  | kq loads no plug-ins
                    broker.rack=a rack.id=b             | gives rack.id another value
                    broker.rack=${rack}                 | unresolved
                    """)
    void whatCannotBeObeyedIsAnError(String settings, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> translate(settings))
                .withMessageContaining(message);
    }
}
