package io.kq.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.backup.ClusterBackup.Balancing;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.GroupConfig;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.backup.ClusterBackup.UserCredential;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The text format of a backup. Each line is one entry with space-separated, URL-encoded fields, so
 * that backups can be read and compared. The last line is the CRC32C of everything before it. Equal
 * backups have equal texts. The static methods are thread-safe.
 */
public final class BackupText {

    /** The highest {@code metadata.version} whose lines {@link #parse} knows. */
    public static final int READABLE_LEVEL = 9;

    static final String ALL_BROKERS = "all";
    static final String USER = "user";
    static final String CLIENT = "client";
    static final String IP = "ip";

    /** Not "acl" with more fields: older versions would restore such a line for all hosts. */
    static final String EXTENDED_ACL = "extended-acl";

    /** Not "tier": older versions would drop the origin, and find no objects. */
    static final String UNDELETED_TIER = "undeleted-tier";

    /** Follows the "share-offset" of its partition. */
    static final String SHARE_FINISHED = "share-finished";

    /**
     * A broker setting whose value is more lines. Clients parse a backup and write it again, and
     * the released ones reject a line that they do not know, but copy any setting.
     */
    static final String WRAPPED_LINES = "kq.backup.lines";

    /** The same for level 9. Clients of level 8 unwrap the other setting. */
    static final String WRAPPED_LEVEL_9_LINES = WRAPPED_LINES + ".9";

    static final String KEPT_DETAILS = "kept-details";

    private static final List<String> LEVEL_9_KINDS =
            List.of(KEPT_DETAILS, MirrorLines.EXTENDED_KIND);

    private static final List<String> LEVEL_8_KINDS =
            List.of(
                    "membership",
                    MirrorLines.KIND,
                    UNDELETED_TIER,
                    "kept-topic",
                    "kept-tier",
                    "log-end");

    private static final String NAME = "kq-cluster-backup ";
    private static final String HEADER = NAME + "1\n";

    /** Well below the size at which the garbage collector needs contiguous regions. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final StringBuilder text = new StringBuilder(HEADER);
    private final List<byte[]> chunks = new ArrayList<>();
    private final CRC32C crc = new CRC32C();

    private final int readableLevel;

    /** By the name of their setting. */
    private final Map<String, StringBuilder> wrapped = new TreeMap<>();

    /** Where the last line went. A topic's configs follow it there. */
    private StringBuilder target = text;

    private BackupText(int readableLevel) {
        this.readableLevel = readableLevel;
    }

    /** The text of a backup. */
    public static String of(ClusterBackup backup) {
        return of(backup, READABLE_LEVEL);
    }

    /** Returns the text for a client that knows the lines up to this {@code metadata.version}. */
    public static String of(ClusterBackup backup, int readableLevel) {
        return chunksOf(backup, readableLevel).stream()
                .map(chunk -> new String(chunk, UTF_8))
                .collect(Collectors.joining());
    }

    /**
     * Returns the text as chunks of bytes, which need no more memory than their size. A backup can
     * be a large part of a node's heap.
     */
    public static List<byte[]> chunksOf(ClusterBackup backup) {
        return chunksOf(backup, READABLE_LEVEL);
    }

    private static List<byte[]> chunksOf(ClusterBackup backup, int readableLevel) {
        BackupText text = new BackupText(readableLevel);
        text.line("cluster", backup.clusterId(), backup.takenAtMillis());
        text.write(backup.rules());
        text.write(backup.rules().balancing());
        backup.topics().stream().sorted(Comparator.comparing(Topic::name)).forEach(text::write);
        text.write(backup.tiers());
        backup.groups().stream().sorted(Comparator.comparing(Group::id)).forEach(text::write);
        backup.schemas().stream()
                .sorted(Comparator.comparing(RegistryRecord::key))
                .forEach(record ->
                        text.line(SchemaLines.KIND, SchemaLines.fields(record).toArray()));
        text.wrapped.forEach((name, lines) -> text.line("setting", ALL_BROKERS, name, lines));
        text.endChunk();
        text.chunks.add(lastLine(text.crc).getBytes(UTF_8));
        return text.chunks;
    }

    /**
     * Parses a text that {@link #of} returned.
     *
     * @throws IllegalArgumentException if the text is truncated, damaged, from a newer version, or
     *     not a backup; the human-readable message says which
     */
    public static ClusterBackup parse(String text) {
        return parse(text.getBytes(UTF_8));
    }

    /** Parses a backup from its bytes, without copying them. */
    public static ClusterBackup parse(byte[] text) {
        return parse(text, kind -> true);
    }

    /** Parses a backup without its schemas, ACLs and committed offsets, which can be most of it. */
    public static ClusterBackup parseOutline(byte[] text) {
        return parse(
                text,
                Predicate.not(
                        List.of(SchemaLines.KIND, "acl", EXTENDED_ACL, "offset", SHARE_FINISHED)
                                ::contains));
    }

    private static ClusterBackup parse(byte[] text, Predicate<String> kinds) {
        String start = new String(text, 0, Math.min(text.length, HEADER.length()), UTF_8);
        if (!start.startsWith(NAME)) {
            throw new IllegalArgumentException("it is not a cluster backup");
        }
        int last = startOfChecksum(text);
        if (last == 0 || text[text.length - 1] != '\n') {
            throw new IllegalArgumentException(
                    "it is truncated: its last line, the checksum, is missing");
        }
        CRC32C crc = new CRC32C();
        crc.update(text, 0, last);
        if (!new String(text, last, text.length - last, UTF_8).equals(lastLine(crc))) {
            throw new IllegalArgumentException(
                    "it is damaged: its checksum does not match its contents");
        }
        if (!start.equals(HEADER)) {
            throw new IllegalArgumentException("a newer version of kq wrote it");
        }
        var body = new ByteArrayInputStream(text, HEADER.length(), last - HEADER.length());
        return BackupLines.read(
                new BufferedReader(new InputStreamReader(body, UTF_8))
                        .lines()
                        .filter(line -> kinds.test(line.split(" ", 2)[0]))
                        .iterator());
    }

    /** Zero if there is none. */
    private static int startOfChecksum(byte[] text) {
        byte[] mark = "\ncrc ".getBytes(UTF_8);
        int at = text.length - mark.length;
        while (at >= 0 && !Arrays.equals(text, at, at + mark.length, mark, 0, mark.length)) {
            at--;
        }
        return at + 1;
    }

    private void write(Rules rules) {
        rules.featureLevels().forEach((feature, level) -> line("feature", feature, level));
        for (AclBinding acl : rules.acls()) {
            List<Object> fields =
                    new ArrayList<>(
                            List.<Object>of(
                                    acl.type(),
                                    acl.name(),
                                    acl.pattern(),
                                    acl.principal().name(),
                                    acl.operation(),
                                    acl.permission()));
            if (acl.isExtended()) {
                fields.addAll(List.of(acl.principal().type(), acl.host()));
            }
            line(acl.isExtended() ? EXTENDED_ACL : "acl", fields.toArray());
        }
        rules.memberships().forEach(one -> line("membership", one.group(), one.user()));
        for (Quota quota : rules.quotas()) {
            List<Object> fields = new ArrayList<>(List.<Object>of(quota.name(), quota.valueText()));
            quota.entity().user().ifPresent(name -> fields.addAll(List.of(USER, name)));
            quota.entity().clientId().ifPresent(name -> fields.addAll(List.of(CLIENT, name)));
            quota.entity().ip().ifPresent(name -> fields.addAll(List.of(IP, name)));
            line("quota", fields.toArray());
        }
        for (BrokerSetting setting : rules.brokerSettings()) {
            boolean all = setting.brokerId() == BrokerSetting.ALL;
            line(
                    "setting",
                    all ? ALL_BROKERS : setting.brokerId(),
                    setting.name(),
                    setting.value());
        }
        rules.mirrors()
                .forEach(
                        fact -> line(MirrorLines.kindOf(fact), MirrorLines.fields(fact).toArray()));
        for (GroupConfig config : rules.groupConfigs()) {
            line("group-config", config.groupId(), config.name(), config.value());
        }
        for (UserCredential user : rules.credentials()) {
            ScramCredential credential = user.credential();
            HexFormat hex = HexFormat.of();
            line(
                    "scram",
                    user.user(),
                    credential.mechanism().saslName(),
                    credential.iterations(),
                    hex.formatHex(credential.salt()),
                    hex.formatHex(credential.storedKey()),
                    hex.formatHex(credential.serverKey()));
        }
    }

    private void write(Balancing balancing) {
        if (balancing.equals(Balancing.OFF)) {
            return;
        }
        List<Object> policy = new ArrayList<>(List.of(balancing.automatic(), balancing.paused()));
        policy.addAll(balancing.excluded());
        line("balancer", policy.toArray());
        balancing
                .pinned()
                .forEach((topicId, partitions) -> {
                    List<Object> fields = new ArrayList<>(List.of(topicId));
                    fields.addAll(partitions);
                    line("pinned", fields.toArray());
                });
    }

    private void write(Topic topic) {
        line("topic", topic.name(), topic.id(), topic.internal(), topic.createdAtMillis());
        new TreeMap<>(topic.configs()).forEach((key, value) -> line("config", key, value));
        for (Partition partition : topic.partitions()) {
            List<Object> fields = new ArrayList<>(List.of(partition.leaderEpoch()));
            fields.addAll(partition.replicas());
            line("partition", fields.toArray());
            if (!partition.adding().isEmpty()) {
                line("adding", partition.adding().toArray());
            }
            if (!partition.removing().isEmpty()) {
                line("removing", partition.removing().toArray());
            }
        }
    }

    private void write(ClusterBackup.Tiers tiers) {
        tiers.pointers()
                .forEach((partition, at) ->
                        write(at.origin().isPresent() ? UNDELETED_TIER : "tier", partition, at));
        tiers.kept().topics().forEach(this::write);
        tiers.kept().pointers().forEach((partition, at) -> write("kept-tier", partition, at));
        tiers.logEnds().forEach((partition, end) -> line("log-end", partition, end));
        tiers.tombstones().forEach(tier -> line("ended-tier", tier.topicId(), tier.generation()));
        tiers.formerlyCompacted().forEach(topicId -> line("formerly-compacted", topicId));
    }

    private void write(String kind, TopicIdPartition partition, TierPointer at) {
        List<Object> fields =
                new ArrayList<>(
                        List.<Object>of(
                                partition,
                                at.generation(),
                                at.sequence(),
                                at.manifest(),
                                at.startOffset(),
                                at.endOffset(),
                                at.lastEpoch(),
                                at.sizeBytes()));
        at.origin().ifPresent(fields::add);
        line(kind, fields.toArray());
    }

    private void write(KeptTopic topic) {
        line(
                "kept-topic",
                topic.name(),
                topic.id(),
                topic.partitionCount(),
                topic.replicationFactor(),
                topic.leaderEpoch(),
                topic.formerlyCompacted(),
                topic.deletedAtMillis(),
                topic.keepMillis());
        topic.configs().forEach((key, value) -> line("config", key, value));
        KeptTopic.Details details = topic.details();
        if (!details.equals(KeptTopic.Details.NONE)) {
            line(
                    KEPT_DETAILS,
                    topic.id(),
                    details.lostOffsetCount(),
                    details.lossUnknown(),
                    details.pointMillis(),
                    details.copying(),
                    Base64.getUrlEncoder().encodeToString(details.positions().toBytes()));
        }
    }

    private void writeShareGroup(String id, Map<TopicIdPartition, ShareOffset> offsets) {
        line("share-group", id);
        new TreeMap<>(offsets).forEach(this::writeShareOffset);
    }

    private void writeShareOffset(TopicIdPartition partition, ShareOffset at) {
        line("share-offset", partition, at.offset(), at.stateEpoch());
        if (!at.finished().isEmpty()) {
            List<Object> fields = new ArrayList<>(List.<Object>of(partition, at.leaderEpoch()));
            fields.addAll(at.finished().deltas());
            line(SHARE_FINISHED, fields.toArray());
        }
    }

    private void write(Group group) {
        if (group.shareOffsets().isPresent()) {
            writeShareGroup(group.id(), group.shareOffsets().get());
            return;
        }
        line("group", group.id());
        Map<String, Offset> byName = new TreeMap<>();
        group.offsets().forEach((partition, at) -> byName.put(partition.toString(), at));
        byName.forEach(this::writeOffset);
    }

    /** Older versions ignore the author, which they do not store either. */
    private void writeOffset(String partition, Offset at) {
        List<Object> fields =
                new ArrayList<>(
                        List.<Object>of(
                                partition,
                                at.offset(),
                                at.leaderEpoch(),
                                at.committedAtMillis(),
                                at.metadata()));
        if (!at.author().isEmpty()) {
            fields.add(at.author());
        }
        line("offset", fields.toArray());
    }

    private void line(String kind, Object... fields) {
        if (!kind.equals("config")) {
            target = targetOf(kind);
        }
        target.append(kind);
        for (Object field : fields) {
            target.append(' ').append(URLEncoder.encode(field.toString(), UTF_8));
        }
        target.append('\n');
        if (text.length() >= CHUNK_BYTES) {
            endChunk();
        }
    }

    private StringBuilder targetOf(String kind) {
        if (readableLevel < 8 && LEVEL_8_KINDS.contains(kind)) {
            return wrapped.computeIfAbsent(WRAPPED_LINES, name -> new StringBuilder());
        }
        if (readableLevel < 9 && LEVEL_9_KINDS.contains(kind)) {
            return wrapped.computeIfAbsent(WRAPPED_LEVEL_9_LINES, name -> new StringBuilder());
        }
        return text;
    }

    private void endChunk() {
        byte[] chunk = text.toString().getBytes(UTF_8);
        crc.update(chunk);
        chunks.add(chunk);
        text.setLength(0);
    }

    private static String lastLine(CRC32C crc) {
        return String.format(Locale.ROOT, "crc %08x\n", crc.getValue());
    }
}
