package io.kq.cli.migration;

import static io.kq.cli.migration.KafkaLog.ALLOW;
import static io.kq.cli.migration.KafkaLog.DENY;
import static io.kq.cli.migration.KafkaLog.acl;
import static io.kq.cli.migration.KafkaLog.quota;
import static io.kq.cli.migration.KafkaLog.record;
import static io.kq.cli.migration.KafkaLog.removeAcl;
import static io.kq.cli.migration.KafkaLog.removeUser;
import static io.kq.cli.migration.KafkaLog.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterImportTest {

    private static final byte[] BEGIN = record(23);
    private static final byte[] END = record(24);
    private static final byte[] ABORT = record(25);
    private static final byte[] NO_OP = record(20);

    private final FakeCluster cluster = new FakeCluster();
    private final Path data;
    private final KafkaLog log;

    ClusterImportTest(@TempDir Path data) throws IOException {
        this.data = data;
        this.log = new KafkaLog(Files.createDirectory(data.resolve("__cluster_metadata-0")));
    }

    private CommandRun run(String line) {
        return CommandRun.against(cluster).run(line);
    }

    private CommandRun runImport(String options) {
        return run("cluster import --from " + data + " " + options);
    }

    private List<String> acls() {
        return cluster.operator().listAcls(List.of()).stream()
                .map(acl -> acl.permission() + " " + acl.principal() + " " + acl.name())
                .toList();
    }

    private void assertRefused(int exitCode, String message) {
        CommandRun refused = runImport("");
        assertThat(refused.exitCode()).isEqualTo(exitCode);
        assertThat(refused.err()).contains(message);
        assertThat(acls()).isEmpty();
    }

    @Test
    void copiesWhatIsLeftAtTheEndOfTheLog() throws IOException {
        log.segment(
                0,
                user("alice", "first"),
                user("bob", "secret"),
                acl(1, ALLOW, "alice", "orders"),
                acl(2, ALLOW, "bob", "orders"),
                quota("user", "bob", "producer_byte_rate", 1));
        log.segment(
                5,
                user("alice", "second"),
                removeUser("bob"),
                removeAcl(2),
                acl(3, DENY, "guest", "orders"),
                quota("user", "bob", "producer_byte_rate", -1),
                quota("client-id", null, "request_percentage", 12.5));

        assertThat(runImport("--dry-run").out()).startsWith("Would import 1 user(s), 2 ACL(s)");
        assertThat(acls()).isEmpty();
        assertThat(runImport("").out())
                .isEqualTo(
                        "Imported 1 user(s), 2 ACL(s) and 1 quota(s), as of"
                                + " 2027-01-15T08:00:00Z.\n");

        assertThat(acls()).containsExactly("ALLOW User:alice orders", "DENY User:guest orders");
        assertThat(cluster.operator().users().accepts("alice", "second")).isTrue();
        assertThat(cluster.operator().users().accepts("bob", "secret")).isFalse();
        assertThat(run("configs --describe --client-defaults").out())
                .contains("request_percentage=12.5");
    }

    @Test
    void startsFromTheLatestSnapshotButNotFromTheOneOfFormatting() throws IOException {
        log.snapshot(0, true, acl(9, ALLOW, "formatted", "t"));
        log.segment(0, acl(1, ALLOW, "removed", "t"));
        assertThat(runImport("--dry-run -o json").out()).contains("\"acls\":1,");

        log.snapshot(11, true, acl(2, DENY, "kept", "t"));
        log.segment(10, acl(3, ALLOW, "before", "t"), acl(4, ALLOW, "after", "t"));
        assertThat(runImport("-o json").out()).contains("\"endOffset\":12,");
        assertThat(acls()).containsExactly("ALLOW User:after t", "DENY User:kept t");
    }

    @Test
    void rangeThatKafkaIgnoresNeedsAnOptIn() throws IOException {
        byte[] range =
                record(
                        18,
                        new UUID(0, 1),
                        (byte) 2,
                        "t",
                        (byte) 3,
                        "User:*",
                        "10.0.0.0/8",
                        (byte) 4,
                        ALLOW);
        log.segment(0, record(12, "metadata.version", (byte) 0, (byte) 30), range);
        assertRefused(ExitCode.PRECONDITION, "10.0.0.0/8, have no effect before Kafka 4.4");
        assertThat(runImport("--accept-ranges --dry-run").exitCode()).isZero();

        log.segment(2, record(12, "metadata.version", (byte) 0, (byte) 32));
        assertThat(runImport("").exitCode()).isZero();
        assertThat(acls()).containsExactly("ALLOW User:* t");
    }

    @Test
    void onlyEndedTransactionsCount() throws IOException {
        byte[] aborted = acl(1, ALLOW, "aborted", "t");
        byte[] open = acl(3, ALLOW, "open", "t");
        log.segment(0, BEGIN, aborted, ABORT, BEGIN, acl(2, ALLOW, "ended", "t"), END, BEGIN, open);

        assertThat(runImport("").exitCode()).isZero();
        assertThat(acls()).containsExactly("ALLOW User:ended t");
    }

    @Test
    void incompleteLogIsRefused() throws IOException {
        assertRefused(2, "it has no metadata log");
        log.segment(7, acl(1, ALLOW, "*", "t"));
        assertRefused(2, "the offsets 0 to 6 are missing");
        log.snapshot(5, false, acl(2, DENY, "guest", "t"));
        assertRefused(2, "the snapshot is incomplete");
        log.snapshot(5, true, acl(2, DENY, "guest", "t"));
        assertRefused(2, "the offsets 5 to 6 are missing");
        cutLastByte(log.segment(5, NO_OP, NO_OP));
        assertRefused(2, "the file ends within it");
    }

    private static void cutLastByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
    }

    @Test
    void corruptBatchIsRefused() throws IOException {
        Path segment = log.segment(0, acl(1, DENY, "guest", "t"), NO_OP);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[80] ^= 1;
        Files.write(segment, bytes);
        assertRefused(2, "cannot read the batch at byte 0");
    }

    @Test
    void aclOfALaterKafkaIsRefused() throws IOException {
        byte[] later = acl(1, ALLOW, "alice", "t");
        later[2] = 1;
        log.segment(0, later);
        assertRefused(2, "cannot read version 1 of Kafka's record type 18");

        byte[] tagged = acl(1, ALLOW, "alice", "t");
        tagged[tagged.length - 1] = 1;
        log.segment(0, tagged);
        assertRefused(2, "a field that this version of kq cannot read");
    }

    @Test
    void whatKqCannotStoreStopsTheImportUnlessItIsSkipped() throws IOException {
        log.segment(
                0,
                acl(1, ALLOW, "alice", "t"),
                quota("ip", "10.1.2.3", "connection_creation_rate", 5),
                quota("ip", "a.example", "connection_creation_rate", 5),
                quota("client-id", "", "producer_byte_rate", 5),
                record(10, "User:a", "User:a", (byte) 1, 0.0, 0.0, 0.0, "token"));
        assertRefused(4, "connection_creation_rate of ip=a.example");

        assertThat(runImport("--skip-unsupported").err())
                .contains("ip=a.example", "no quotas for an empty name", "1 delegation token(s)");
        assertThat(run("configs --describe --entity-type ips").out())
                .isEqualTo("Quota configs for ip '10.1.2.3' are connection_creation_rate=5\n");
        assertThat(acls()).hasSize(1);
    }

    @Test
    void firstPasswordIsReplacedAndOtherDifferencesAreNamed() throws IOException {
        run("configs --alter --user admin --add-config SCRAM-SHA-256=[password=temporary]");
        run("configs --alter --user left --add-config SCRAM-SHA-256=[password=x]");
        run("acls --add --allow-principal User:left --operation Read --topic t");
        log.segment(
                0,
                user("admin", "kafkas"),
                record(4, (byte) 4, "1", "listener.name.a.ssl.key.password", "hunter2"),
                record(4, (byte) 2, "orders", "retention.ms", "5"));

        assertThat(runImport("").err())
                .contains("Only kq has the user left", "ALLOW User:left READ", "ssl.key.password")
                .doesNotContain("hunter2", "retention.ms");
        assertThat(cluster.operator().users().accepts("admin", "kafkas")).isTrue();
        assertThat(cluster.operator().users().accepts("admin", "temporary")).isFalse();
    }

    @Test
    void damagedRecordIsReadOrRejectedWithAReason() {
        List<byte[]> valid =
                List.of(
                        acl(1, DENY, "guest", "t"),
                        user("alice", "secret"),
                        quota("user", "bob", "producer_byte_rate", 1));
        for (int seed = 0; seed < Seeds.count(5_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] original = valid.get(random.nextInt(valid.size()));
            byte[] damaged = Arrays.copyOf(original, original.length - random.nextInt(3));
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            KafkaAccess kafka = new KafkaAccess();
            Throwable thrown = catchThrowable(() -> kafka.apply(damaged));
            if (thrown == null) {
                ImportPlan plan = ImportPlan.of(kafka);
                int found =
                        kafka.acls().size() + kafka.credentials().size() + kafka.quotas().size();
                int planned = plan.acls().size() + plan.users().size() + plan.quotaCount();
                assertThat(planned + plan.unsupported().size())
                        .as("seed %d", seed)
                        .isEqualTo(found);
            } else {
                assertThat(thrown).as("seed %d", seed).isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void pruneDeletesWhatKafkaHasDeleted() throws IOException {
        log.segment(
                0,
                user("bob", "secret"),
                user("ops", "secret"),
                acl(1, ALLOW, "bob", "t"),
                acl(2, ALLOW, "alice", "t"),
                quota("user", "bob", "producer_byte_rate", 1));
        assertThat(runImport("").exitCode()).isZero();
        log.segment(
                5,
                removeUser("bob"),
                removeUser("ops"),
                removeAcl(1),
                quota("user", "bob", "producer_byte_rate", -1));

        assertThat(runImport("--prune --dry-run").err()).contains("Would delete the user bob.");
        assertThat(cluster.operator().users().accepts("bob", "secret")).isTrue();
        assertThat(runImport("--prune --keep-user ops").exitCode()).isZero();

        assertThat(cluster.operator().users().accepts("bob", "secret")).isFalse();
        assertThat(acls()).containsExactly("ALLOW User:alice t");
        assertThat(runImport("-o json").out()).contains("\"onlyOnKq\":[\"the user ops\"]");
    }
}
