package io.kq.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.KnownValues;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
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
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What was read of a backup's lines so far; each belongs to the last topic, partition or group
 * before it. One thread.
 */
final class BackupLines {

    private String clusterId = "";
    private long takenAtMillis;
    private final TreeMap<String, Integer> featureLevels = new TreeMap<>();
    private final List<AclBinding> acls = new ArrayList<>();
    private final List<UserMembership> memberships = new ArrayList<>();
    private final List<Quota> quotas = new ArrayList<>();
    private final List<BrokerSetting> settings = new ArrayList<>();
    private final List<UserCredential> credentials = new ArrayList<>();
    private final List<GroupConfig> groupConfigs = new ArrayList<>();
    private final List<MirrorFact> mirrors = new ArrayList<>();
    private Balancing balancing = Balancing.OFF;
    private final Map<UUID, List<Integer>> pinned = new HashMap<>();
    private final List<Topic> topics = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private final List<RegistryRecord> schemas = new ArrayList<>();
    private final Map<TopicIdPartition, TierPointer> pointers = new HashMap<>();
    private final Map<TopicIdPartition, Long> logEnds = new HashMap<>();
    private final Set<TierId> tombstones = new HashSet<>();
    private final Set<UUID> formerlyCompacted = new HashSet<>();
    private final List<KeptTopic> keptTopics = new ArrayList<>();
    private final Map<UUID, KeptTopic.Details> keptDetails = new HashMap<>();
    private final Map<TopicIdPartition, TierPointer> keptPointers = new HashMap<>();

    /** Fields of the line that began the topic or group which is being read; empty: none. */
    private List<String> open = List.of("");

    private final List<Partition> partitions = new ArrayList<>();
    private final Map<String, String> configs = new HashMap<>();
    private final Map<TopicIdPartition, Offset> offsets = new HashMap<>();

    private final Map<TopicIdPartition, ShareOffset> shareOffsets = new HashMap<>();

    private BackupLines() {}

    /**
     * Reads all lines between the header and the checksum.
     *
     * @throws IllegalArgumentException one means nothing to this version; the message says so
     */
    static ClusterBackup read(Iterator<String> lines) {
        BackupLines read = new BackupLines();
        lines.forEachRemaining(read::take);
        read.finish();
        read.keptTopics.replaceAll(
                topic -> topic.with(read.keptDetails.getOrDefault(topic.id(), topic.details())));
        return new ClusterBackup(
                read.clusterId,
                read.takenAtMillis,
                new Rules(
                        read.featureLevels,
                        read.acls,
                        read.quotas,
                        read.settings,
                        read.credentials,
                        read.groupConfigs,
                        read.balancing.withPinned(read.pinned),
                        read.memberships,
                        read.mirrors),
                read.topics,
                read.groups,
                read.schemas,
                new ClusterBackup.Tiers(
                        read.pointers,
                        read.tombstones,
                        read.formerlyCompacted,
                        read.logEnds,
                        new ClusterBackup.Kept(read.keptTopics, read.keptPointers)));
    }

    private void take(String line) {
        List<String> fields =
                Arrays.stream(line.split(" ", -1))
                        .map(field -> URLDecoder.decode(field, UTF_8))
                        .toList();
        try {
            take(fields.get(0), fields.subList(1, fields.size()));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "this version of kq does not understand its line '" + line + "'", e);
        }
    }

    private void take(BrokerSetting setting) {
        if (setting.name().equals(BackupText.WRAPPED_LINES)
                || setting.name().equals(BackupText.WRAPPED_LEVEL_9_LINES)) {
            setting.value().lines().forEach(this::take);
        } else {
            settings.add(setting);
        }
    }

    private void take(String kind, List<String> field) {
        switch (kind) {
            case "cluster" -> {
                clusterId = field.get(0);
                takenAtMillis = Long.parseLong(field.get(1));
            }
            case "feature" -> featureLevels.put(field.get(0), Integer.valueOf(field.get(1)));
            case "acl" -> acls.add(acl(field, Principal.USER));
            case BackupText.EXTENDED_ACL ->
                    acls.add(acl(field, field.get(6)).withHost(field.get(7)));
            case "membership" -> memberships.add(new UserMembership(field.get(0), field.get(1)));
            case "quota" -> quotas.add(quota(field));
            case "scram" -> credentials.add(credential(field));
            case MirrorLines.KIND, MirrorLines.EXTENDED_KIND ->
                    mirrors.add(MirrorLines.parse(field));
            case SchemaLines.KIND -> schemas.add(SchemaLines.parse(field));
            case "setting" -> take(setting(field));
            case "group-config" ->
                    groupConfigs.add(new GroupConfig(field.get(0), field.get(1), field.get(2)));
            case "balancer" -> balancing = balancing(field);
            case "pinned" ->
                    pinned.put(
                            UUID.fromString(field.get(0)), numbers(field.subList(1, field.size())));
            case "tier", BackupText.UNDELETED_TIER ->
                    pointers.put(partition(field.get(0)), pointer(field));
            case "kept-tier" -> keptPointers.put(partition(field.get(0)), pointer(field));
            case BackupText.KEPT_DETAILS ->
                    keptDetails.put(UUID.fromString(field.get(0)), details(field));
            case "log-end" -> logEnds.put(partition(field.get(0)), Long.valueOf(field.get(1)));
            case "ended-tier" ->
                    tombstones.add(
                            new TierId(
                                    UUID.fromString(field.get(0)), Long.parseLong(field.get(1))));
            case "formerly-compacted" -> formerlyCompacted.add(UUID.fromString(field.get(0)));
            case "topic", "kept-topic", "group", "share-group" -> {
                finish();
                open = new ArrayList<>(List.of(kind));
                open.addAll(field);
            }
            case "config" -> configs.put(field.get(0), field.get(1));
            case "partition" ->
                    partitions.add(
                            new Partition(
                                    numbers(field.subList(1, field.size())),
                                    Integer.parseInt(field.get(0))));
            case "adding", "removing" -> move(kind, numbers(field));
            case "offset" -> offsets.put(partition(field.get(0)), offset(field));
            case "share-offset" ->
                    shareOffsets.put(
                            partition(field.get(0)),
                            new ShareOffset(
                                    Long.parseLong(field.get(1)), Long.parseLong(field.get(2))));
            case BackupText.SHARE_FINISHED -> addFinished(partition(field.get(0)), field);
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private void addFinished(TopicIdPartition partition, List<String> field) {
        ShareOffset at = shareOffsets.get(partition);
        if (at == null) {
            throw new IllegalArgumentException("no share-offset precedes it");
        }
        OffsetRanges finished =
                OffsetRanges.fromDeltas(field.stream().skip(2).map(Long::valueOf).toList());
        shareOffsets.put(
                partition,
                new ShareOffset(
                        at.offset(), at.stateEpoch(), finished, Integer.parseInt(field.get(1))));
    }

    /** The last partition is being reassigned. */
    private void move(String kind, List<Integer> brokers) {
        int last = partitions.size() - 1;
        Partition at = partitions.get(last);
        partitions.set(
                last,
                kind.equals("adding")
                        ? new Partition(at.replicas(), at.leaderEpoch(), brokers, at.removing())
                        : new Partition(at.replicas(), at.leaderEpoch(), at.adding(), brokers));
    }

    private void finish() {
        if (open.get(0).equals("topic")) {
            topics.add(
                    new Topic(
                            open.get(1),
                            UUID.fromString(open.get(2)),
                            partitions,
                            configs,
                            Boolean.parseBoolean(open.get(3)),
                            Long.parseLong(open.get(4))));
        } else if (open.get(0).equals("kept-topic")) {
            keptTopics.add(
                    new KeptTopic(
                            UUID.fromString(open.get(2)),
                            open.get(1),
                            Integer.parseInt(open.get(3)),
                            Integer.parseInt(open.get(4)),
                            Integer.parseInt(open.get(5)),
                            configs,
                            Boolean.parseBoolean(open.get(6)),
                            Long.parseLong(open.get(7)),
                            Long.parseLong(open.get(8)),
                            KeptTopic.Details.NONE));
        } else if (open.get(0).equals("group")) {
            groups.add(new Group(open.get(1), offsets));
        } else if (open.get(0).equals("share-group")) {
            groups.add(Group.share(open.get(1), shareOffsets));
        }
        partitions.clear();
        configs.clear();
        offsets.clear();
        shareOffsets.clear();
    }

    private static Balancing balancing(List<String> field) {
        return new Balancing(
                Boolean.parseBoolean(field.get(0)),
                Boolean.parseBoolean(field.get(1)),
                numbers(field.subList(2, field.size())),
                Map.of());
    }

    private static AclBinding acl(List<String> field, String principalType) {
        return new AclBinding(
                KnownValues.parse(ResourceType.class, field.get(0)),
                field.get(1),
                KnownValues.parse(PatternType.class, field.get(2)),
                new Principal(field.get(3), principalType),
                KnownValues.parse(AclOperation.class, field.get(4)),
                KnownValues.parse(AclPermission.class, field.get(5)));
    }

    private static Quota quota(List<String> field) {
        Map<String, String> whose = new HashMap<>();
        for (int i = 2; i < field.size(); i += 2) {
            whose.put(field.get(i), field.get(i + 1));
        }
        return new Quota(
                new QuotaEntity(
                        Optional.ofNullable(whose.get(BackupText.USER)),
                        Optional.ofNullable(whose.get(BackupText.CLIENT)),
                        Optional.ofNullable(whose.get(BackupText.IP))),
                field.get(0),
                Double.parseDouble(field.get(1)));
    }

    private static UserCredential credential(List<String> field) {
        HexFormat hex = HexFormat.of();
        ScramCredential credential =
                new ScramCredential(
                        ScramMechanism.named(field.get(1))
                                .orElseThrow(IllegalArgumentException::new),
                        Integer.parseInt(field.get(2)),
                        hex.parseHex(field.get(3)),
                        hex.parseHex(field.get(4)),
                        hex.parseHex(field.get(5)));
        if (credential.problem().isPresent()) {
            throw new IllegalArgumentException(credential.problem().get());
        }
        return new UserCredential(field.get(0), credential);
    }

    private static BrokerSetting setting(List<String> field) {
        boolean all = field.get(0).equals(BackupText.ALL_BROKERS);
        return new BrokerSetting(
                all ? BrokerSetting.ALL : Integer.parseInt(field.get(0)),
                field.get(1),
                field.get(2));
    }

    private static TierPointer pointer(List<String> field) {
        return new TierPointer(
                Long.parseLong(field.get(1)),
                Long.parseLong(field.get(2)),
                field.get(3),
                Long.parseLong(field.get(4)),
                Long.parseLong(field.get(5)),
                Integer.parseInt(field.get(6)),
                Long.parseLong(field.get(7)),
                field.stream().skip(8).findFirst().map(UUID::fromString));
    }

    private static KeptTopic.Details details(List<String> field) {
        return new KeptTopic.Details(
                KeptPositions.parse(Base64.getUrlDecoder().decode(field.get(5))),
                Long.parseLong(field.get(1)),
                Boolean.parseBoolean(field.get(2)),
                Long.parseLong(field.get(3)),
                Boolean.parseBoolean(field.get(4)));
    }

    private static Offset offset(List<String> field) {
        return new Offset(
                Long.parseLong(field.get(1)),
                Integer.parseInt(field.get(2)),
                field.get(4),
                Long.parseLong(field.get(3)),
                field.size() > 5 ? field.get(5) : "");
    }

    private static TopicIdPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicIdPartition(
                UUID.fromString(name.substring(0, dash)),
                Integer.parseInt(name.substring(dash + 1)));
    }

    private static List<Integer> numbers(List<String> fields) {
        return fields.stream().map(Integer::valueOf).toList();
    }
}
