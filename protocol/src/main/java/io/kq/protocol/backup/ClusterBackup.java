package io.kq.protocol.backup;

import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * A backup of a cluster's metadata: its topics, ACLs and other settings, and its groups' committed
 * offsets. Everything except the groups is one consistent snapshot, and each group is consistent in
 * itself. The backup has no records: those are in the data directories, which a restore matches by
 * topic id.
 *
 * @param clusterId the id of the cluster that it was taken from
 * @param takenAtMillis the wall-clock time of the backup
 * @param schemas the schema registry's current records
 * @param tiers the state of tiered storage; its pointers are stale as soon as the cluster uploads
 *     again
 */
public record ClusterBackup(
        String clusterId,
        long takenAtMillis,
        Rules rules,
        List<Topic> topics,
        List<Group> groups,
        List<RegistryRecord> schemas,
        Tiers tiers) {

    public ClusterBackup {
        topics = List.copyOf(topics);
        groups = List.copyOf(groups);
        schemas = List.copyOf(schemas);
    }

    /** Without tiered storage. */
    public ClusterBackup(
            String clusterId,
            long takenAtMillis,
            Rules rules,
            List<Topic> topics,
            List<Group> groups,
            List<RegistryRecord> schemas) {
        this(clusterId, takenAtMillis, rules, topics, groups, schemas, Tiers.NONE);
    }

    /** Without schemas. */
    public ClusterBackup(
            String clusterId,
            long takenAtMillis,
            Rules rules,
            List<Topic> topics,
            List<Group> groups) {
        this(clusterId, takenAtMillis, rules, topics, groups, List.of());
    }

    /**
     * The cluster-wide settings and access rules.
     *
     * @param featureLevels the enabled feature levels, chiefly {@code metadata.version}
     * @param credentials the credentials of the users who log in with a password
     * @param balancing the balancer's policy and the pinned partitions
     * @param memberships the memberships of users in the groups that ACLs name
     */
    public record Rules(
            SortedMap<String, Integer> featureLevels,
            List<AclBinding> acls,
            List<Quota> quotas,
            List<BrokerSetting> brokerSettings,
            List<UserCredential> credentials,
            List<GroupConfig> groupConfigs,
            Balancing balancing,
            List<UserMembership> memberships,
            List<MirrorFact> mirrors) {

        public static final Rules NONE =
                new Rules(new TreeMap<>(), List.of(), List.of(), List.of());

        public Rules {
            featureLevels = Collections.unmodifiableSortedMap(new TreeMap<>(featureLevels));
            acls = List.copyOf(acls);
            quotas = List.copyOf(quotas);
            brokerSettings = List.copyOf(brokerSettings);
            credentials = List.copyOf(credentials);
            groupConfigs = List.copyOf(groupConfigs);
            memberships = List.copyOf(memberships);
            mirrors = List.copyOf(mirrors);
        }

        /** Without user groups or mirrors. */
        public Rules(
                SortedMap<String, Integer> featureLevels,
                List<AclBinding> acls,
                List<Quota> quotas,
                List<BrokerSetting> brokerSettings,
                List<UserCredential> credentials,
                List<GroupConfig> groupConfigs,
                Balancing balancing) {
            this(
                    featureLevels,
                    acls,
                    quotas,
                    brokerSettings,
                    credentials,
                    groupConfigs,
                    balancing,
                    List.of(),
                    List.of());
        }

        /** With the balancer off and no pinned partitions. */
        public Rules(
                SortedMap<String, Integer> featureLevels,
                List<AclBinding> acls,
                List<Quota> quotas,
                List<BrokerSetting> brokerSettings,
                List<UserCredential> credentials,
                List<GroupConfig> groupConfigs) {
            this(
                    featureLevels,
                    acls,
                    quotas,
                    brokerSettings,
                    credentials,
                    groupConfigs,
                    Balancing.OFF);
        }

        /** Without users or group configs. */
        public Rules(
                SortedMap<String, Integer> featureLevels,
                List<AclBinding> acls,
                List<Quota> quotas,
                List<BrokerSetting> brokerSettings) {
            this(featureLevels, acls, quotas, brokerSettings, List.of(), List.of());
        }
    }

    /**
     * The balancer settings that operators have made.
     *
     * @param excluded brokers that are being decommissioned
     * @param pinned the partitions with an explicit assignment, by topic id
     */
    public record Balancing(
            boolean automatic,
            boolean paused,
            List<Integer> excluded,
            Map<UUID, List<Integer>> pinned) {

        public static final Balancing OFF = new Balancing(false, false, List.of(), Map.of());

        public Balancing {
            excluded = List.copyOf(excluded);
            pinned = Collections.unmodifiableSortedMap(new TreeMap<>(pinned));
        }

        /** Returns a copy with these pinned partitions. */
        public Balancing withPinned(Map<UUID, List<Integer>> partitions) {
            return new Balancing(automatic, paused, excluded, partitions);
        }
    }

    /**
     * The state of tiered storage.
     *
     * @param tombstones tiers whose objects are still to be deleted
     * @param formerlyCompacted the ids of topics that cannot be tiered for that reason
     * @param logEnds the high watermarks of the uploading partitions that responded, read after the
     *     groups; only in the backups of the object store
     */
    public record Tiers(
            Map<TopicIdPartition, TierPointer> pointers,
            Set<TierId> tombstones,
            Set<UUID> formerlyCompacted,
            Map<TopicIdPartition, Long> logEnds,
            Kept kept) {

        public static final Tiers NONE = new Tiers(Map.of(), Set.of(), Set.of());

        public Tiers {
            pointers = Collections.unmodifiableSortedMap(new TreeMap<>(pointers));
            tombstones = Collections.unmodifiableSortedSet(new TreeSet<>(tombstones));
            formerlyCompacted = Collections.unmodifiableSortedSet(new TreeSet<>(formerlyCompacted));
            logEnds = Collections.unmodifiableSortedMap(new TreeMap<>(logEnds));
        }

        /** Without log ends. */
        public Tiers(
                Map<TopicIdPartition, TierPointer> pointers,
                Set<TierId> tombstones,
                Set<UUID> formerlyCompacted) {
            this(pointers, tombstones, formerlyCompacted, Map.of(), Kept.NONE);
        }

        /** Returns a copy with these log end offsets. */
        public Tiers withLogEnds(Map<TopicIdPartition, Long> ends) {
            return new Tiers(pointers, tombstones, formerlyCompacted, ends, kept);
        }
    }

    /** The deleted topics that can be restored, and their pointers. */
    public record Kept(List<KeptTopic> topics, Map<TopicIdPartition, TierPointer> pointers) {
        public static final Kept NONE = new Kept(List.of(), Map.of());

        public Kept {
            topics = List.copyOf(topics);
            pointers = Collections.unmodifiableSortedMap(new TreeMap<>(pointers));
        }
    }

    /** One config of a group, which need not exist. */
    public record GroupConfig(String groupId, String name, String value) {}

    /** One SCRAM credential of a user. */
    public record UserCredential(String user, ScramCredential credential) {}

    /**
     * A dynamic broker config.
     *
     * @param brokerId the broker's id, or {@link #ALL} for the cluster-wide default
     */
    public record BrokerSetting(int brokerId, String name, String value) {
        public static final int ALL = -1;
    }

    /**
     * A topic.
     *
     * @param partitions sorted by index
     * @param configs the configs that are set on the topic
     */
    public record Topic(
            String name,
            UUID id,
            List<Partition> partitions,
            Map<String, String> configs,
            boolean internal,
            long createdAtMillis) {
        public Topic {
            partitions = List.copyOf(partitions);
            configs = Map.copyOf(configs);
        }
    }

    /**
     * A partition.
     *
     * @param replicas the brokers that have its data, the preferred leader first
     * @param adding the replicas that a reassignment is adding
     * @param removing the replicas that a reassignment removes when it completes
     */
    public record Partition(
            List<Integer> replicas, int leaderEpoch, List<Integer> adding, List<Integer> removing) {
        public Partition {
            replicas = List.copyOf(replicas);
            adding = List.copyOf(adding);
            removing = List.copyOf(removing);
        }

        /** A partition without a reassignment in progress. */
        public Partition(List<Integer> replicas, int leaderEpoch) {
            this(replicas, leaderEpoch, List.of(), List.of());
        }
    }

    /**
     * A consumer group with its committed offsets, or a share group.
     *
     * @param shareOffsets present for a share group, which has no {@code offsets}
     */
    public record Group(
            String id,
            Map<TopicIdPartition, Offset> offsets,
            Optional<Map<TopicIdPartition, ShareOffset>> shareOffsets) {
        public Group {
            offsets = Map.copyOf(offsets);
            shareOffsets = shareOffsets.map(Map::copyOf);
        }

        /** A consumer group. */
        public Group(String id, Map<TopicIdPartition, Offset> offsets) {
            this(id, offsets, Optional.empty());
        }

        /** A share group. */
        public static Group share(String id, Map<TopicIdPartition, ShareOffset> offsets) {
            return new Group(id, Map.of(), Optional.of(offsets));
        }
    }

    /**
     * Where a share group resumes in a partition.
     *
     * @param offset -1: the group had not started there
     * @param stateEpoch if the brokers still have the group's state of this epoch, that state
     *     applies instead; {@link #NEW_EPOCH} matches none
     * @param finished the offsets after {@code offset} that the group has finished
     * @param leaderEpoch the last whose records {@code finished} refers to; -1: any of the
     *     cluster's
     */
    public record ShareOffset(
            long offset, long stateEpoch, OffsetRanges finished, int leaderEpoch) {
        public static final long NEW_EPOCH = 0;

        /** Without finished offsets. */
        public ShareOffset(long offset, long stateEpoch) {
            this(offset, stateEpoch, OffsetRanges.NONE, -1);
        }

        /** A group that has not started resumes at 0: {@code latest} would skip its backlog. */
        public static ShareOffset of(SharePosition position) {
            return new ShareOffset(0, NEW_EPOCH).at(position);
        }

        /** Returns a copy at another position. */
        public ShareOffset at(SharePosition other) {
            return new ShareOffset(
                    Math.max(0, other.startOffset()), stateEpoch, other.finished(), leaderEpoch);
        }

        public SharePosition position() {
            return new SharePosition(offset, finished);
        }
    }

    /**
     * A group's committed offset in one partition.
     *
     * @param offset the offset of the next record to read
     * @param leaderEpoch the leader epoch of the previous record, or -1 if unknown
     * @param metadata application-defined text
     * @param author who committed it, which mirrors need to know; empty if that was not recorded
     */
    public record Offset(
            long offset, int leaderEpoch, String metadata, long committedAtMillis, String author) {
        public Offset(long offset, int leaderEpoch, String metadata, long committedAtMillis) {
            this(offset, leaderEpoch, metadata, committedAtMillis, "");
        }
    }

    /** Returns a copy with these groups. */
    public ClusterBackup withGroups(List<Group> others) {
        return new ClusterBackup(clusterId, takenAtMillis, rules, topics, others, schemas, tiers);
    }

    /** Returns a copy with these records of the schema registry. */
    public ClusterBackup withSchemas(List<RegistryRecord> records) {
        return new ClusterBackup(clusterId, takenAtMillis, rules, topics, groups, records, tiers);
    }

    /** Returns a copy with this state of tiered storage. */
    public ClusterBackup withTiers(Tiers others) {
        return new ClusterBackup(clusterId, takenAtMillis, rules, topics, groups, schemas, others);
    }

    public int partitionCount() {
        return topics.stream().mapToInt(topic -> topic.partitions().size()).sum();
    }

    /**
     * Returns a human-readable summary, such as {@code 2 topics with 9 partitions, 1 consumer
     * group, 3 ACLs}.
     */
    public String contents() {
        StringBuilder text = new StringBuilder(count(topics.size(), "topic"));
        text.append(" with ").append(count(partitionCount(), "partition"));
        int shareGroups =
                (int) groups.stream().filter(group -> group.shareOffsets().isPresent()).count();
        text.append(", ").append(count(groups.size() - shareGroups, "consumer group"));
        addCount(text, shareGroups, "share group");
        addCount(text, rules.acls().size(), "ACL");
        addCount(text, rules.quotas().size(), "quota");
        addCount(text, rules.brokerSettings().size(), "setting");
        addCount(text, rules.credentials().size(), "SCRAM credential");
        addCount(text, rules.memberships().size(), "user group membership");
        addCount(text, rules.groupConfigs().size(), "group config");
        addCount(
                text,
                (int)
                        schemas.stream()
                                .filter(record ->
                                        record instanceof RegistryRecord.IdRecord id
                                                && id.definition().isPresent())
                                .count(),
                "schema");
        return text.toString();
    }

    private static void addCount(StringBuilder text, int count, String thing) {
        if (count > 0) {
            text.append(", ").append(count(count, thing));
        }
    }

    private static String count(int count, String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }
}
