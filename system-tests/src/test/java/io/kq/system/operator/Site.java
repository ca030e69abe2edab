package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.protocol.scram.PasswordFile;
import io.kq.system.driver.ClientProfile;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Concurrently;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.KerberosRealm;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One cluster with its bucket and its users, and the operator's commands on it. */
final class Site implements AutoCloseable {
    static final String ADMIN = "admin";

    private static final String PASSWORD = "test-password";

    /** The exit codes of a command that has rejected a request and changed nothing. */
    private static final Set<Integer> REFUSALS = Set.of(1, 2, 3, 4, 10);

    /** Short enough that uploads, points, retention and mirrors all act within one step. */
    private static final Map<String, String> INTERVALS =
            Map.ofEntries(
                    Map.entry("remote.upload.interval", "500ms"),
                    Map.entry("remote.backup.interval", "2s"),
                    Map.entry("remote.delete.delay", "500ms"),
                    Map.entry("log.retention.check.interval.ms", "500"),
                    Map.entry("mirror.sync.interval", "500ms"),
                    Map.entry("group.consumer.heartbeat.interval.ms", "300"),
                    Map.entry("group.consumer.session.timeout.ms", "6000"),
                    Map.entry("group.share.min.heartbeat.interval.ms", "300"),
                    Map.entry("group.share.heartbeat.interval.ms", "300"),
                    Map.entry("group.share.min.session.timeout.ms", "6000"),
                    Map.entry("group.share.session.timeout.ms", "6000"));

    final String name;
    final String localTopic;

    /** Besides {@link #ADMIN}, who is a super user. */
    final List<String> users;

    /** Empty with a release that may lack Kerberos. */
    final Optional<KerberosRealm> realm;

    final Path directory;
    final Cluster cluster;
    Model model = new Model();

    private final Path distribution;

    /** A wait can repeat a command hundreds of times. */
    private String lastPrinted = "";

    /** Writes the files of a cluster. Its parent directory holds the mirrors' sources. */
    Site(
            Path directory,
            String localTopic,
            List<String> users,
            KerberosRealm realm,
            RunOptions options)
            throws IOException {
        this.name = directory.getFileName().toString();
        this.localTopic = localTopic;
        this.users = users;
        this.directory = directory;
        this.distribution = options.distribution();
        this.realm = isOfThisBuild() ? Optional.of(realm) : Optional.empty();
        Files.createDirectories(bucket());
        cluster = Cluster.prepare(directory, options.nodes(), settings());
        for (NodeProcess node : cluster.nodes()) {
            node.set("metadata.dir", metadataDirectory(node).toString());
            node.useDistribution(distribution);
        }
        Files.writeString(directory.resolve("password"), PASSWORD);
        List<String> client = new ArrayList<>();
        kafkaSettings(ADMIN).forEach((key, value) -> client.add(key + "=" + value));
        Files.write(clientFile(), client);
    }

    private Map<String, String> settings() throws IOException {
        List<String> logins = new ArrayList<>(List.of(ADMIN + "=" + PASSWORD));
        users.forEach(user -> logins.add(user + "=" + PASSWORD));
        Map<String, String> settings = new HashMap<>(INTERVALS);
        settings.put(
                "auth.bootstrap.users.file",
                Files.write(directory.resolve("users"), logins).toString());
        settings.put("auth.password.enabled", "true");
        realm.ifPresent(one -> settings.putAll(one.nodeSettings(false)));
        settings.put("authorization.enabled", "true");
        settings.put("super.users", "User:" + ADMIN);
        settings.put("remote.storage.url", bucket().toUri().toString());
        settings.put("remote.backup.enable", "true");
        settings.put("mirror.config.dir", Objects.requireNonNull(directory.getParent()).toString());
        // The applications are a super user, so no ACL keeps them from recreating a deleted topic.
        settings.put("auto.create.topics.enable", "false");
        settings.put("coordination.shards", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        return settings;
    }

    boolean isOfThisBuild() {
        return distribution.equals(Distribution.home());
    }

    Path bucket() {
        return directory.resolve("bucket");
    }

    static Path metadataDirectory(NodeProcess node) {
        return node.dataDirectory().resolveSibling("metadata");
    }

    static List<Path> volumes(NodeProcess node) {
        return List.of(node.dataDirectory(), metadataDirectory(node));
    }

    /** For the commands, and for the other cluster's mirror. */
    private Path clientFile() {
        return directory.resolveSibling(name + ".properties");
    }

    List<String> bootstrap() {
        return cluster.nodes().stream().map(NodeProcess::address).toList();
    }

    ClientProfile profile(String user) {
        PasswordFile login = new PasswordFile(user, directory.resolve("password"));
        return new ClientProfile(Optional.empty(), Optional.of(login), false, 1);
    }

    /** The caller may add to the map. */
    Map<String, Object> kafkaSettings(String user) {
        Map<String, Object> settings = profile(user).kafkaSettings(bootstrap(), "");
        settings.remove("client.id");
        settings.put("bootstrap.servers", cluster.bootstrap());
        return settings;
    }

    void start() {
        cluster.startDeadNodes();
        eventually(name + " accepts logins", () -> query("topics list").exitCode() == 0);
    }

    void stop() {
        Transcript.print("  " + name + ": stop all nodes");
        Concurrently.forEach(cluster.nodes(), NodeProcess::stop);
    }

    /** Runs a command that must succeed. */
    @CanIgnoreReturnValue
    Ran kq(String line) {
        return succeeded(run(line));
    }

    /** Whether the command succeeded. Otherwise it must have refused with a reason. */
    @CanIgnoreReturnValue
    boolean attempt(String line) {
        Ran ran = run(line);
        if (!REFUSALS.contains(ran.exitCode()) || ran.err().contains("[INTERNAL]")) {
            succeeded(ran);
        }
        return ran.exitCode() == 0;
    }

    /** Runs a command and prints it, with its error. */
    Ran run(String line) {
        return printed(line, query(line));
    }

    /** Runs a command silently. Only this build's commands can run in this JVM. */
    Ran query(String line) {
        String full = line + " --command-config " + clientFile();
        return isOfThisBuild()
                ? EmbeddedCli.against(cluster).run(List.of(full.split(" ", -1)), "")
                : inProcess(full);
    }

    /** Runs a {@code kq server} command on a stopped node. It must succeed. */
    void onNode(NodeProcess node, String line) {
        succeeded(printed(line, inProcess(line + " --config " + node.configFile())));
    }

    private Ran inProcess(String line) {
        List<String> words = new ArrayList<>(List.of(distribution.resolve("bin/kq").toString()));
        words.addAll(List.of(line.split(" ", -1)));
        return Shell.in(directory).run(words.stream().collect(Collectors.joining("' '", "'", "'")));
    }

    private Ran printed(String line, Ran ran) {
        String failure = ran.exitCode() == 0 ? "" : (ran.out() + ran.err()).indent(6);
        String text = "  " + name + "$ kq " + line + "\n" + failure;
        if (!text.equals(lastPrinted)) {
            Transcript.print(text);
            lastPrinted = text;
        }
        return ran;
    }

    static Ran succeeded(Ran ran) {
        if (ran.exitCode() != 0) {
            throw new AssertionError("a procedure failed: " + ran);
        }
        return ran;
    }

    @Override
    public void close() {
        cluster.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
