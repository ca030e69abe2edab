package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.scram.PasswordFile;
import io.kq.runtime.FreePorts;
import io.kq.system.driver.ClientProfile;
import io.kq.system.faults.transaction.Scenario;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.Concurrently;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.KerberosRealm;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Three nodes with the settings, users and disks that a set of features needs. */
final class Testbed implements AutoCloseable {
    private static final String PASSWORD = "test-only";
    private static final String ADMIN = "admin";
    private static final String APPLICATION = "application";
    private static final String STRANGER = "stranger";

    private final Path directory;
    private final Set<Feature> features;
    private final Path distribution;
    private final Path passwordFile;
    private final Optional<KerberosRealm> realm;
    private final Cluster cluster;
    private final Optional<CertificateRenewal> certificates;

    Testbed(Path directory, Set<Feature> features, Path distribution)
            throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.features = features;
        this.distribution = distribution;
        passwordFile = Files.writeString(directory.resolve("password"), PASSWORD);
        Files.write(
                directory.resolve("users"),
                Stream.of(ADMIN, APPLICATION, STRANGER)
                        .map(user -> user + "=" + PASSWORD)
                        .toList());
        Files.createDirectories(directory.resolve("bucket"));
        realm =
                has(Feature.KERBEROS)
                        ? Optional.of(new KerberosRealm(directory.resolve("kdc"), APPLICATION))
                        : Optional.empty();
        Path home = directory.resolve("cluster");
        cluster =
                has(Feature.PROXIES)
                        ? Cluster.prepareBehindProxies(home, Schedule.NODES, settings())
                        : Cluster.prepare(home, Schedule.NODES, settings());
        certificates =
                has(Feature.TLS)
                        ? Optional.of(new CertificateRenewal(directory.resolve("tls"), cluster))
                        : Optional.empty();
    }

    private boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Short intervals, so that compaction, retention, uploads and expiry happen during a run. */
    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(Scenario.NODE_SETTINGS);
        // The machine's disk may be fuller than the default allows.
        settings.put("balancer.disk.max.percent", "99");
        if (has(Feature.QUEUES)) {
            settings.put("group.share.min.record.lock.duration.ms", "2000");
            settings.put("group.share.min.session.timeout.ms", "6000");
            settings.put("group.share.session.timeout.ms", "6000");
            settings.put("share.coordinator.state.topic.num.partitions", "1");
            settings.put("share.coordinator.state.topic.segment.bytes", "65536");
        }
        if (has(Feature.BACKUP)) {
            settings.put("remote.backup.enable", "true");
        }
        if (has(Feature.BACKUP) || has(Feature.TOTAL_LOSS)) {
            settings.put("remote.backup.interval", "2s");
        }
        if (has(Feature.TIERS) || has(Feature.BACKUP)) {
            settings.put("remote.storage.url", directory.resolve("bucket").toUri().toString());
            settings.put("remote.upload.interval", "2s");
            settings.put("remote.delete.delay", "3s");
        }
        if (has(Feature.STREAMS)) {
            settings.put("group.streams.num.standby.replicas", "1");
        }
        if (has(Feature.MIRROR)) {
            settings.put("mirror.config.dir", directory.toString());
        }
        if (has(Feature.S3)) {
            settings.putAll(Bucket.nodeSettings());
        }
        if (has(Feature.SLOW_FENCING)) {
            settings.put("broker.session.timeout", "14s");
            settings.put("replica.lag.time.max", "2s");
        }
        if (has(Feature.EAGER_BALANCER)) {
            settings.put("balancer.settle.time", "10s");
            settings.put("log.preallocate", "false");
        }
        if (has(Feature.SASL)) {
            settings.put("auth.password.enabled", "true");
            settings.put("auth.bootstrap.users.file", directory.resolve("users").toString());
        }
        realm.ifPresent(one -> settings.putAll(one.nodeSettings(has(Feature.TLS))));
        if (has(Feature.ACLS)) {
            settings.put("authorization.enabled", "true");
            settings.put("super.users", "User:" + ADMIN);
        }
        if (has(Feature.FSYNC)) {
            settings.put("flush", "fsync");
        }
        return settings;
    }

    /** Returns when the nodes are ready, and have their ACLs and quotas. */
    void start() throws IOException {
        for (NodeProcess node : cluster.nodes()) {
            equip(node, directory, distribution);
            if (has(Feature.LOOP_DISKS)) {
                new LoopDisk(node, directory).create();
            }
        }
        startNodes();
        if (has(Feature.UPGRADED)) {
            upgrade();
        }
        if (has(Feature.ACLS)) {
            // Another distribution may be a release without groups of users.
            boolean byGroup = distribution.equals(Distribution.home());
            if (byGroup) {
                kq("users groups applications --add " + APPLICATION);
            }
            kq(
                    "acls --add --allow-principal "
                            + (byGroup ? "Group:applications" : "User:" + APPLICATION)
                            + " --operation All --cluster --topic '*' --group '*'"
                            + " --transactional-id '*' --subject '*'");
        }
        if (has(Feature.QUOTAS)) {
            // About what that producer sends to a node, and less than that consumer asks for.
            kq("configs --alter --client writer-1 --add-config producer_byte_rate=2KiB");
            kq("configs --alter --client again --add-config consumer_byte_rate=4KiB");
        }
    }

    private void startNodes() {
        cluster.startDeadNodes();
        eventually("the cluster is healthy", TIMEOUT, () -> !kq("cluster health").isEmpty());
    }

    /** All nodes at once: RollingUpgradeScenario tests the upgrade itself. */
    private void upgrade() throws IOException {
        Concurrently.forEach(cluster.nodes(), NodeProcess::stop);
        for (NodeProcess node : cluster.nodes()) {
            equip(node, directory.resolve("upgraded"), Distribution.home());
        }
        startNodes();
        System.out.print(kq("cluster upgrade --no-input"));
    }

    private void equip(NodeProcess node, Path home, Path build) throws IOException {
        node.set("admin.listener", "127.0.0.1:" + FreePorts.next());
        String prefix =
                Host.startPrefix()
                        + (has(Feature.FIREWALL) ? Firewall.commandPrefix(node) : "")
                        + (has(Feature.FAKE_CLOCKS)
                                ? new FakeClock(node, this).commandPrefix()
                                : "");
        node.useDistribution(wrapped(home.resolve("launcher-" + node.id()), build, prefix));
    }

    /** A stand-in for the distribution, which starts the node through another command. */
    private static Path wrapped(Path home, Path build, String commandPrefix) throws IOException {
        Path script = Files.createDirectories(home.resolve("bin")).resolve("kq");
        Files.createSymbolicLink(home.resolve("distribution"), build.toAbsolutePath());
        Files.writeString(
                script,
                "#!/bin/sh\nexec " + commandPrefix + "\"${0%/*}/../distribution/bin/kq\" \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return home;
    }

    /** A further node, which does not vote and has not started. The caller closes it. */
    NodeProcess prepareBroker(int id) throws IOException, GeneralSecurityException {
        Path home = Files.createTempDirectory(directory, "added-");
        NodeProcess node = Cluster.prepare(home, id + 1, settings()).node(id);
        node.set(
                "metadata.peers",
                Objects.requireNonNull(cluster.node(0).setting("metadata.peers")));
        equip(node, home, has(Feature.UPGRADED) ? Distribution.home() : distribution);
        if (certificates.isPresent()) {
            certificates.get().equip(node);
        }
        return node;
    }

    Cluster cluster() {
        return cluster;
    }

    KerberosRealm realm() {
        return realm.orElseThrow();
    }

    Path directory() {
        return directory;
    }

    /** Of the workloads: a user who is allowed by ACLs, and is no super user. */
    ClientProfile application() {
        return profile(APPLICATION);
    }

    /** A user without ACLs. */
    ClientProfile stranger() {
        return profile(STRANGER);
    }

    private ClientProfile profile(String user) {
        return new ClientProfile(
                certificates.map(CertificateRenewal::ofClients),
                has(Feature.SASL)
                        ? Optional.of(new PasswordFile(user, passwordFile))
                        : Optional.empty(),
                has(Feature.SHORT_TIMEOUTS),
                1);
    }

    /** Runs a command as the super user, and returns its output. */
    String kq(String arguments) {
        return Host.output(shell(), "kq " + arguments);
    }

    /** Of the super user. */
    Shell shell() {
        Shell shell = Shell.in(directory).against(cluster).embeddingCommands();
        if (certificates.isPresent()) {
            shell =
                    shell.with(
                            "KQ_TLS_CA", certificates.get().ofClients().authorities().toString());
        }
        if (has(Feature.SASL)) {
            shell = shell.with("KQ_USER", ADMIN).with("KQ_PASSWORD_FILE", passwordFile.toString());
        }
        return shell;
    }

    /** Runs a diagnostic command in a node's JVM. */
    String jcmd(NodeProcess node, String command) {
        return Host.output(
                Shell.in(directory),
                "\"$KQ_JAVA_HOME/bin/jcmd\" -J-XX:TieredStopAtLevel=1 "
                        + node.pid()
                        + " "
                        + command);
    }

    /** Whether a node has throttled a client since it last started. */
    boolean hasThrottled() throws IOException {
        Pattern paused = Pattern.compile("(?m)^kq_quota_pause_duration_seconds_count\\S* [1-9]");
        for (NodeProcess node : cluster.nodes()) {
            URI metrics = URI.create("http://" + node.setting("admin.listener") + "/metrics");
            try (InputStream page = metrics.toURL().openStream()) {
                if (paused.matcher(new String(page.readAllBytes(), UTF_8)).find()) {
                    return true;
                }
            }
        }
        return false;
    }

    void renewCertificates(ClusterUnderLoad load, Roles roles)
            throws IOException, GeneralSecurityException {
        certificates.orElseThrow().renew(load, roles);
    }

    /** Kills the nodes. Fails if one has logged a bug. */
    @Override
    public void close() {
        realm.ifPresent(KerberosRealm::close);
        cluster.close();
    }
}
