package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.scram.PasswordFile;
import io.kq.system.driver.ClientProfile;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.StreamsCounter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator brings up an application whose user lacks a permission, and later retires it. */
@Tag("rotation")
class StreamsGroupIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path directory;
    private Cluster cluster;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(directory.resolve("password"), "test-only");
        Path users =
                Files.write(
                        directory.resolve("users"),
                        List.of("admin=test-only", "app=test-only", "guest=test-only"));
        cluster =
                Cluster.prepare(
                        directory,
                        1,
                        Map.of(
                                "auth.password.enabled", "true",
                                "auth.bootstrap.users.file", users.toString(),
                                "authorization.enabled", "true",
                                "super.users", "User:admin",
                                "auto.create.topics.enable", "false",
                                "coordination.shards", "1"));
        for (String user : List.of("admin", "guest")) {
            Files.write(
                    directory.resolve(user + ".properties"),
                    settings(user).entrySet().stream().map(Object::toString).toList());
        }
        cluster.startDeadNodes();
        eventually("the node accepts logins", () -> !kq("cluster id").isEmpty());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String as(String user, String line, String input) {
        String login = " --command-config " + directory.resolve(user + ".properties");
        var ran = EmbeddedCli.against(cluster).run(List.of((line + login).split(" ", -1)), input);
        if (ran.exitCode() != 0) {
            throw new IllegalStateException(ran.toString());
        }
        return ran.out() + ran.err();
    }

    private String kq(String line) {
        return as("admin", line, "");
    }

    private void awaitOutput(String line, String text) {
        eventually(line + " prints " + text, TIMEOUT, () -> kq(line).contains(text));
    }

    private Map<String, Object> settings(String user) {
        PasswordFile login = new PasswordFile(user, directory.resolve("password"));
        ClientProfile profile = new ClientProfile(Optional.empty(), Optional.of(login), false, 1);
        Map<String, Object> settings = profile.kafkaSettings(List.of(), user);
        settings.put("bootstrap.servers", cluster.bootstrap());
        return settings;
    }

    @Test
    void aGroupThatMayNotCreateItsTopicsSaysSoAndStartsOnceItMay() {
        kq("topics create counter-in -p 2");
        kq("topics create counter-output -p 1");
        as("admin", "produce counter-in", "a\nb\nc\n");
        String grant =
                "acls --add --allow-principal User:app --resource-pattern-type prefixed --topic"
                        + " counter-";
        kq(grant + " --group counter --operation Read");
        kq(grant + " --transactional-id counter --operation Write");
        kq("acls --add --allow-principal User:guest --group counter --operation Describe");

        try (StreamsCounter counter =
                new StreamsCounter("counter", "counter-in", settings("app"))) {
            counter.startInstance(directory.resolve("state"));
            awaitOutput(
                    "groups describe counter --state", "Failed to create counter-counts-changelog");
            assertThat(kq("groups --list --streams --state NotReady")).contains("counter");
            assertThat(as("guest", "groups describe counter --state -o json", ""))
                    .contains("MISSING_INTERNAL_TOPICS")
                    .doesNotContain("counter-");
            awaitOutput("cluster health -o json", "streams_not_ready");

            kq(grant + " --operation Create --operation Delete");
            eventually(
                    "the input is processed",
                    TIMEOUT,
                    () -> counter.violations(counter.inputValues()).isEmpty());
            assertThat(kq("groups describe counter --members"))
                    .contains("ACTIVE: 0:[0,1]; 1:[0,1];");
            assertThat(kq("topics describe counter-counts-changelog"))
                    .contains("cleanup.policy=compact");
            assertThatThrownBy(() ->
                            kq("groups --delete --group counter" + " --delete-all-internal-topics"))
                    .hasMessageContaining("GROUP_NOT_EMPTY");
            assertThat(kq("topics list").lines()).contains("counter-counts-changelog");
            assertThat(counter.failures()).isEmpty();
        }

        awaitOutput("groups describe counter --state", "Empty");
        kq("groups --delete --group counter --delete-all-internal-topics");
        assertThat(kq("topics list").lines().filter(line -> line.startsWith("counter")))
                .containsExactlyInAnyOrder("counter-in", "counter-output");
    }
}
