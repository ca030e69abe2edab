package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ContainerFiles;
import io.kq.broker.config.ContainerSettings;
import io.kq.broker.config.SampleFiles;
import io.kq.broker.config.SettingsFile;
import io.kq.deploy.Distribution.Run;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start script edits the image's files, ignores any error, and then starts the node. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs the image's scripts on the host")
class SampleFilesIT {

    private static final String AUTHORIZER =
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private static final List<Property> VARIABLES =
            ContainerSettings.variables(Map.of("KAFKA_CFG_NODE_ID", "1"));

    @TempDir private Path root;

    @BeforeEach
    void stageImage(@TempDir Path distribution) throws Exception {
        Files.createDirectories(distribution.resolve("bin"));
        Run staged =
                Distribution.run(
                        Map.of(),
                        List.of("container/stage.sh", distribution.toString(), root.toString()));
        assertThat(staged.exitCode()).as(staged.err()).isZero();
        Files.writeString(
                Files.createDirectories(root.resolve("proc/self")).resolve("mounts"),
                "overlay / overlay rw 0 0\n");
    }

    private void script(String text) throws Exception {
        String line = "cd \"$0\"; PATH=$PWD/usr/local/bin:$PATH; A=" + AUTHORIZER + "; " + text;
        Run _ = Distribution.run(Map.of(), List.of("bash", "-c", line, root.toString()));
    }

    private ContainerFiles files() {
        return ContainerFiles.planned(root, Map.of());
    }

    private List<String> start() {
        return lines(ContainerSettings.read(VARIABLES, files(), note -> {}));
    }

    private List<String> start(String path) {
        return lines(
                ContainerSettings.read(path, List.of(), List.of(), files(), note -> {})
                        .orElseThrow());
    }

    private static List<String> lines(SettingsFile file) {
        return file.properties().stream().map(line -> line.key() + "=" + line.value()).toList();
    }

    @Test
    void untouchedPlaceholdersConfigureNothing() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            assertThat(all.map(file -> "/" + root.relativize(file)))
                    .filteredOn(path -> path.endsWith(".placeholder"))
                    .map(path -> path.replace(".placeholder", ""))
                    .containsExactlyInAnyOrderElementsOf(SampleFiles.PATHS);
        }
        assertThat(ContainerSettings.areGiven(List.of(), files())).isFalse();
        assertThat(start()).contains("node.id=1");
        assertThatThrownBy(() -> start("/etc/kafka/server.properties"))
                .hasMessageContaining("no sample");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sed -i \"/^log.dirs/a $A\" opt/kafka/config/kraft/server.properties",
                "sed -i \"s/^#authorizer.*/$A/\" opt/kafka/config/server.properties",
                "sed -i s/a/a/ etc/kafka/docker/server.properties",
                "cd opt/bitnami/kafka/config; sed -i \"s/^#authorizer.*/$A/\" server.properties",
                "echo super.users=User:a >> etc/kafka/server.properties",
                "echo $A > opt/bitnami/kafka/config/kraft/broker.properties",
                "echo $A >> opt/bitnami/kafka/config/server.properties.original",
                ". $PWD/opt/bitnami/scripts/libkafka.sh; kafka_server_conf_set ${A/=/ }"
            })
    void lostEditStopsTheNode(String edit) throws Exception {
        script(edit);

        assertThatThrownBy(this::start).hasMessageMatching(".*(placeholder|ignores|lacks).*");
    }

    @Test
    void copyOfASampleStopsTheNode() throws Exception {
        script(
                "sed \"/^log.dirs/a $A\" etc/kafka/server.properties > own; echo broker.id=1 >>"
                        + " own");

        assertThatThrownBy(() -> start("/own")).hasMessageContaining("placeholder");
    }

    @ParameterizedTest
    @ValueSource(strings = {">", ">>"})
    void fileThatIsWrittenAndStartedApplies(String redirection) throws Exception {
        String path = "/opt/kafka/config/kraft/server.properties";
        script(
                "printf '%s\\n' node.id=1 process.roles=broker,controller log.retention.hours=-1"
                        + " super.users=User:ANONYMOUS $A "
                        + redirection
                        + " ."
                        + path);

        assertThat(start(path)).contains("authorization.enabled=true");
    }

    @Test
    void editThroughBitnamisVariableApplies() throws Exception {
        script(
                ". $PWD/opt/bitnami/scripts/kafka-env.sh; info editing;"
                        + " sed -i s/partitions=1/partitions=7/ $KAFKA_CONF_FILE");

        assertThat(start()).contains("num.partitions=7");
    }
}
