package io.kq.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {

    private static final UUID TRUCKS = UUID.fromString("cfd3e961-9d0a-43e3-86f6-d0456a7caa53");

    private static final ClusterBackup BACKUP =
            new ClusterBackup(
                    "8ms6e3zNTHuH3J2O7qauyg",
                    1_795_580_553_775L,
                    new Rules(
                            new TreeMap<>(Map.of("metadata.version", 2)),
                            List.of(
                                    new AclBinding(
                                            ResourceType.TOPIC,
                                            "trucks",
                                            PatternType.LITERAL,
                                            new Principal("a lice"),
                                            AclOperation.READ,
                                            AclPermission.ALLOW)),
                            List.of(
                                    new Quota(
                                            new QuotaEntity(Optional.of(""), Optional.of("app")),
                                            "producer_byte_rate",
                                            1_048_576),
                                    new Quota(
                                            new QuotaEntity(
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Optional.of("::1")),
                                            "connection_creation_rate",
                                            5)),
                            List.of(
                                    new BrokerSetting(BrokerSetting.ALL, "logging.level", "info"),
                                    new BrokerSetting(2, "logging.level", "debug"))),
                    List.of(
                            new Topic("empty", UUID.randomUUID(), List.of(), Map.of(), true, 6),
                            new Topic(
                                    "trucks",
                                    TRUCKS,
                                    List.of(
                                            new Partition(List.of(0, 1, 2), 7),
                                            new Partition(
                                                    List.of(1, 2), 0, List.of(2), List.of(1))),
                                    Map.of("retention.ms", "1", "cleanup.policy", "compact,delete"),
                                    false,
                                    5)),
                    List.of(
                            new Group("", Map.of()),
                            new Group(
                                    "a group\nof ünï¢ødé % + crc ",
                                    Map.of(
                                            new TopicIdPartition(TRUCKS, 0),
                                            new Offset(120, 7, "\"words\" \t", 9),
                                            new TopicIdPartition(TRUCKS, 1),
                                            new Offset(0, -1, "", 8)))));

    @TempDir private Path directory;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = directory.resolve("kq.backup");
        BackupFile.write(file, BACKUP);
    }

    @Test
    void readsWhatWasWritten() throws IOException {
        assertThat(BackupFile.read(file)).isEqualTo(BACKUP);
        assertThat(Files.readString(file))
                .startsWith("kq-cluster-backup 1\ncluster 8ms6e3zNTHuH3J2O7qauyg 1795580553775\n")
                .contains("\nacl TOPIC trucks LITERAL a+lice READ ALLOW\n")
                .contains("\nquota producer_byte_rate 1048576 user  client app\n")
                .contains("\npartition 7 0 1 2\npartition 0 1 2\nadding 2\nremoving 1\n");
    }

    @Test
    void replacesTheFormerFileWhole() throws IOException {
        ClusterBackup next = new ClusterBackup("other", 1, Rules.NONE, List.of(), List.of());
        BackupFile.write(file, next);
        assertThat(BackupFile.read(file)).isEqualTo(next);
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void takesNothingOfAFileThatIsCutAnywhere() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        // Without only its last line end, the file is complete.
        for (int length = 0; length < whole.length - 1; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> BackupFile.read(file))
                    .as("%d bytes", length)
                    .isInstanceOf(IOException.class)
                    .hasMessageMatching("it is (truncated|damaged|not a cluster backup).*");
        }
    }

    @Test
    void takesNothingOfAFileWithAnotherByte() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at++) {
            byte[] other = whole.clone();
            other[at] ^= 1;
            Files.write(file, other);
            assertThatThrownBy(() -> BackupFile.read(file))
                    .as("byte %d", at)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void whitespaceAfterTheChecksumDoesNotMatter() throws IOException {
        String text = BackupText.of(BACKUP);
        for (String copy : List.of(text.strip(), text + "\n \n", text.replace('\n', '\r'))) {
            Files.writeString(file, copy);
            assertThat(BackupFile.read(file)).isEqualTo(BACKUP);
        }
    }

    @Test
    void saysThatANewerVersionWroteIt() throws IOException {
        writeWithCrc("kq-cluster-backup 2\n");
        assertThatThrownBy(() -> BackupFile.read(file)).hasMessageContaining("newer version");
    }

    @Test
    void takesNothingOfAFileWithALineThatItDoesNotKnow() throws IOException {
        writeWithCrc("kq-cluster-backup 1\ncluster c 1\nschema orders 7\n");
        assertThatThrownBy(() -> BackupFile.read(file))
                .isInstanceOf(IOException.class)
                .hasMessage("this version of kq does not understand its line 'schema orders 7'");
    }

    private void writeWithCrc(String text) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(UTF_8));
        Files.writeString(file, text + "crc " + String.format("%08x", crc.getValue()) + "\n");
    }

    @Test
    void copyWithAnotherEncodingOrLineEndingIsRead(@TempDir Path folder) throws IOException {
        Path copy = folder.resolve("copy");
        Files.writeString(copy, "\ufeff" + BackupText.of(BACKUP).replace("\n", "\r\n"), UTF_16LE);
        assertThat(BackupFile.read(copy)).isEqualTo(BACKUP);
    }

    /** Older versions ignore surplus fields, and reject only a kind of line that they lack. */
    @Test
    void anAclForOneHostIsNotOnALineThatOlderVersionsRestoreForAllHosts() {
        List<AclBinding> acls = List.of(BACKUP.rules().acls().get(0).withHost("10.0.0.1"));
        ClusterBackup backup =
                new ClusterBackup(
                        "c",
                        1,
                        new Rules(new TreeMap<>(), acls, List.of(), List.of()),
                        List.of(),
                        List.of());

        assertThat(BackupText.of(backup)).doesNotContain("\nacl ");
        assertThat(BackupText.parse(BackupText.of(backup))).isEqualTo(backup);
    }

    @Test
    void largeBackupIsWrittenInSmallChunksAndItsOutlineHasNoSchemas() {
        SchemaDefinition schema = SchemaDefinition.of(SchemaType.JSON, "x".repeat(10_000));
        ClusterBackup large =
                BACKUP.withSchemas(
                        IntStream.range(100, 300)
                                .<RegistryRecord>mapToObj(
                                        id -> RegistryRecord.IdRecord.of(id, schema))
                                .toList());
        byte[] text = BackupText.of(large).getBytes(UTF_8);

        assertThat(BackupText.chunksOf(large)).allMatch(chunk -> chunk.length < 300_000);
        assertThat(BackupText.parse(text)).isEqualTo(large);
        assertThat(BackupText.parseOutline(text).groups())
                .allMatch(group -> group.offsets().isEmpty())
                .map(ClusterBackup.Group::shareOffsets)
                .isEqualTo(large.groups().stream().map(ClusterBackup.Group::shareOffsets).toList());
        assertThat(BackupText.parseOutline(text).schemas()).isEmpty();
        text[text.length / 2]++;
        assertThatThrownBy(() -> BackupText.parseOutline(text)).hasMessageContaining("damaged");
    }
}
