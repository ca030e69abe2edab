package io.kq.broker.config;

import static io.kq.broker.config.NodeKeys.BROKER_SESSION_TIMEOUT;
import static io.kq.broker.config.NodeKeys.NODE_ID;
import static io.kq.broker.config.NodeKeys.NUM_PARTITIONS;
import static io.kq.broker.config.NodeKeys.RACK_ID;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.SavedForms;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where settings come from, and what happens to those that nobody knows. */
class ConfigSourcesTest {

    private final List<String> warnings = new ArrayList<>();

    @TempDir Path directory;

    private Settings read(String file, Map<String, String> environment, String... overrides)
            throws IOException {
        Path path = directory.resolve("kq.properties");
        Files.writeString(path, file, UTF_8);
        return ConfigSources.ofNode().read(Optional.of(path), environment, List.of(overrides));
    }

    private static StartRefusedException refusal(ThrowingRead read) {
        return catchThrowableOfType(StartRefusedException.class, read::run);
    }

    private interface ThrowingRead {
        void run() throws Exception;
    }

    private static Origin origin(Settings settings, ConfigKey<?> key) {
        return Objects.requireNonNull(settings.all().get(key)).origin();
    }

    @Test
    void refusesASettingThatWasLeftEmptyThoughItNeedsAValue() throws IOException {
        StartRefusedException refused =
                refusal(() -> read("", Map.of("KQ_CONF_NUM_PARTITIONS", " ")));
        assertThat(refused.forPeople())
                .isEqualTo(
                        """
                        error: num.partitions has an empty value. [INVALID_CONFIG]
                          next: set a value of type number or remove it (default 1); it was \
                        set by KQ_CONF_NUM_PARTITIONS\
                        """);
        for (ConfigKey<?> key : KeyCatalog.ALL) {
            if (key.defaultText().isEmpty()) {
                assertThat(read(key.name() + "=\n", Map.of()).find(key)).isEmpty();
            } else {
                assertThat(refusal(() -> read(key.name() + "=\n", Map.of())).reason())
                        .as(key.name())
                        .isEqualTo("INVALID_CONFIG");
            }
        }
    }

    @Test
    void overridesGoBeforeEnvironmentBeforeFileBeforeDefault() throws IOException {
        String file = "num.partitions=2\nrack.id=file\nbroker.session.timeout = 4s\n";
        Map<String, String> environment =
                Map.of("KQ_CONF_NUM_PARTITIONS", "3", "KQ_CONF_RACK_ID", "env");
        Settings settings = read(file, environment, "num.partitions=4");
        assertThat(settings.get(NUM_PARTITIONS)).isEqualTo(4);
        assertThat(settings.find(RACK_ID)).contains("env");
        assertThat(settings.get(BROKER_SESSION_TIMEOUT)).isEqualTo(Duration.ofSeconds(4));
        assertThat(settings.find(NODE_ID)).isEmpty();
        assertThat(origin(settings, NUM_PARTITIONS)).isEqualTo(Origin.OVERRIDE);
        assertThat(origin(settings, RACK_ID)).isEqualTo(Origin.ENVIRONMENT);
        assertThat(origin(settings, BROKER_SESSION_TIMEOUT)).isEqualTo(Origin.FILE);
        assertThat(origin(settings, NODE_ID)).isEqualTo(Origin.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource({
        "num.partition,num.partitions",
        "node.di,node.id",
        "broker.id,node.id=1",
        "log.dirs,data.dirs=1"
    })
    void unknownKeyIsRefusedWithWhatWasMeant(String written, String meant) {
        StartRefusedException refusal = refusal(() -> read(written + "=1\n", Map.of()));
        assertThat(refusal.exitCode()).isEqualTo(2);
        assertThat(refusal.reason()).isEqualTo("UNKNOWN_CONFIG");
        assertThat(refusal).hasMessageContaining(written).hasMessageContaining(meant + "?");
    }

    @Test
    void zookeeperIsRefusedInPlainWords() {
        assertThat(refusal(() -> read("zookeeper.connect=z:2181\n", Map.of())))
                .hasMessageContaining("kq has no ZooKeeper");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.id,kq cluster id",
        "controller.quorum.voters,metadata.peers",
        "group.consumer.assignors,group.remote.assignor"
    })
    void whatKafkaSetsHereIsRefusedWithWhereItIsSet(String written, String next) {
        StartRefusedException refusal = refusal(() -> read(written + "=1\n", Map.of()));
        assertThat(refusal.exitCode()).isEqualTo(2);
        assertThat(refusal.forPeople()).contains(next);
    }

    @Test
    void unknownVariableIsRefusedWithWhatWasMeant() {
        StartRefusedException refusal =
                refusal(() -> read("", Map.of("KQ_CONF_NUM_PARTITION", "3")));
        assertThat(refusal).hasMessageContaining("KQ_CONF_NUM_PARTITIONS?");
    }

    @Test
    void otherVariablesAreNotSettings() throws IOException {
        Settings settings =
                read("", Map.of("KQ_BOOTSTRAP_SERVER", "a:1", "KQ_PORT_9092_TCP", "x", "PATH", ""));
        assertThat(settings.all().values())
                .allSatisfy(setting -> assertThat(setting.origin()).isEqualTo(Origin.DEFAULT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.id", "=1", ""})
    void overrideWithoutKeyOrValueIsRefused(String override) {
        assertThatThrownBy(() -> read("", Map.of(), override))
                .isInstanceOf(StartRefusedException.class);
    }

    @Test
    void wrongValueIsRefusedWithRangeAndOrigin() {
        StartRefusedException refusal =
                refusal(() -> read("", Map.of("KQ_CONF_NUM_PARTITIONS", "0")));
        assertThat(refusal).hasMessage("num.partitions=0 is out of range (1 .. 10000)");
        assertThat(refusal.next()).contains("set by KQ_CONF_NUM_PARTITIONS");
    }

    @Test
    void fileIsReadHoweverItWasSaved() throws IOException {
        Path path = directory.resolve("saved");
        for (byte[] form : SavedForms.of("# first node\nRack.ID = K\u00f6ln\n").values()) {
            Files.write(path, form);
            assertThat(
                            ConfigSources.ofNode()
                                    .read(Optional.of(path), Map.of(), List.of())
                                    .find(RACK_ID))
                    .contains("K\u00f6ln");
        }
        Files.writeString(path, "# K\u00f6ln\nrack.id=K\u00f6ln", ISO_8859_1);
        assertThat(refusal(() -> ConfigSources.load(Optional.of(path))))
                .hasMessageStartingWith(path + " line 2: it is not UTF-8");
    }

    @Test
    void missingFileOfKafkasTutorialsPointsToKqsOwn() {
        Path tutorials = Path.of("config", "server.properties");

        assertThat(refusal(() -> ConfigSources.load(Optional.of(tutorials))).forPeople())
                .endsWith("use kq's own: " + Path.of("conf", "kq.properties"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data.dirs=kq-data   # fast disk",
                "data.dirs=\"kq data\"",
                "data.dirs=D:\\kq",
                "data.dirs=kq-data\\ ",
                "data.dirs=kq-data\u00a0",
                "log.retention=1M"
            })
    void doubtfulValueIsReadAsByJavaWithAWarning(String line) throws IOException {
        Properties plain = new Properties();
        plain.load(new StringReader(line));
        String name = line.substring(0, line.indexOf('='));
        String expected = plain.getProperty(name).strip();

        Settings settings = readWithWarnings("node.id=0\n" + line, Map.of());

        assertThat(settings.all().values()).contains(new Setting(expected, Origin.FILE));
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("f line 2: " + name + " is read as '" + expected + "': ");
    }

    @Test
    void doubtfulVariablesAreKeptWithAWarning() throws IOException {
        Settings settings =
                readWithWarnings(
                        "", Map.of("KQ_CONF_RACK_ID", "\"a\"", "KQ_CONF_LOG_RETENTION", "1M"));
        assertThat(settings.find(RACK_ID)).contains("\"a\"");
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.startsWith("KQ_CONF_"));
    }

    @Test
    void valuesWithOneMeaningCauseNoWarning() throws IOException {
        Settings settings = readWithWarnings("rack.id=1M\nnum.partitions=3\u00a0", Map.of());
        assertThat(settings.get(NUM_PARTITIONS)).isEqualTo(3);
        assertThat(warnings).isEmpty();
    }

    @Test
    void newLiveChangeThatMayMeanMonthsIsRefused() {
        assertThatThrownBy(() -> LiveChange.check("log.retention", Optional.of("1M")))
                .hasMessageContaining("M means minutes, not months");
    }

    private Settings readWithWarnings(String file, Map<String, String> environment)
            throws IOException {
        PropertiesFile read = PropertiesFile.parse(TextFile.of("f", file.getBytes(UTF_8)));
        return ConfigSources.ofNode()
                .resolve(read.properties(), environment, List.of(), warnings::add);
    }

    @Test
    void allProblemsAreReportedAtOnce() {
        String file =
                """
                offsets.retention.minutes=720
                num.io.threads=8
                process.roles=broker,controller
                num.partitions=0
                node.di=1\
                """;
        assertThat(refusal(() -> read(file, Map.of())).forPeople())
                .contains(
                        "line 1 (did you mean offsets.retention=720m?)",
                        "line 2: kq does not need",
                        "write process.roles=auto",
                        "line 3",
                        "line 4",
                        "line 5");
    }

    @Test
    void missingFileIsRefused() {
        assertThat(
                        refusal(() ->
                                ConfigSources.ofNode()
                                        .read(
                                                Optional.of(directory.resolve("none")),
                                                Map.of(),
                                                List.of())))
                .hasMessageContaining("does not exist");
    }

    @Test
    void everyDefaultIsAValidValue() throws IOException {
        Settings settings = read("", Map.of());
        for (ConfigKey<?> key : KeyCatalog.ALL) {
            assertThat(settings.find(key).isPresent())
                    .as(key.name())
                    .isEqualTo(!key.defaultText().isEmpty());
            assertThat(key.doc()).as(key.name()).endsWith(".");
        }
    }

    @Test
    void keysAndVariablesAreUnique() {
        Set<String> names = new HashSet<>();
        for (ConfigKey<?> key : KeyCatalog.ALL) {
            assertThat(names.add(key.name())).as(key.name()).isTrue();
            assertThat(names.add(key.variable())).as(key.variable()).isTrue();
        }
    }

    @Test
    void strictJobHoldsAreSetOnlyForTheWholeCluster() {
        assertThatThrownBy(() ->
                        readWithWarnings("group.share.retention.strict.enable=true", Map.of()))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("only the cluster's value applies");
    }

    @Test
    void aSettingUnderBothOfItsNamesIsAWarning() throws IOException {
        Settings settings =
                readWithWarnings("log.retention=30d\nlog.retention.ms=3600000\n", Map.of());

        assertThat(settings.get(NodeKeys.LOG_RETENTION)).isEqualTo(Duration.ofHours(1));
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("line 2", "log.retention.ms replaces log.retention,");
    }
}
