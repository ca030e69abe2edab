package io.kq.metadata.image;

import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.VoterSet;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.tier.TierMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * An immutable view of all cluster metadata at one index of the metadata log. It is identical on
 * every node at that index, and any thread may read it. The maps are persistent, so the next image
 * shares whatever did not change.
 *
 * @param index the index of the last applied entry
 * @param term the term of that entry
 * @param brokers the registered nodes by id
 * @param topics the topics by name
 * @param topicNames the topic names by id
 * @param summary totals and indexes derived from {@code topics}
 * @param nextProducerId the lowest producer id that is not yet allocated
 * @param voters the voters of the metadata quorum
 * @param coordination the shards that coordinate consumer groups
 * @param acls the ACLs and the users' group memberships
 * @param brokerConfigs the dynamic broker configs
 * @param groupConfigs the configs of groups
 * @param quotas the client quotas
 * @param users the SCRAM credentials and sign-outs
 * @param balancer the balancer's policy, its run and the pinned partitions
 * @param tiers the state of tiered storage
 * @param requests the responses to recent requests by request id, kept for retries
 */
public record MetadataImage(
        long index,
        long term,
        ClusterInfo cluster,
        PSortedMap<Integer, BrokerImage> brokers,
        PSortedMap<String, TopicImage> topics,
        PMap<UUID, String> topicNames,
        PartitionSummary summary,
        long nextProducerId,
        VoterSet voters,
        CoordinationImage coordination,
        AclRules acls,
        BrokerConfigsImage brokerConfigs,
        GroupConfigsImage groupConfigs,
        QuotasImage quotas,
        UsersImage users,
        BalancerImage balancer,
        TiersImage tiers,
        MirrorsImage mirrors,
        PSortedMap<UUID, RequestResult> requests) {

    /** The image before the first record. */
    public static final MetadataImage EMPTY =
            new MetadataImage(
                    -1,
                    0,
                    new ClusterInfo("", 0, 0, TreePMap.empty(), 0, List.of()),
                    TreePMap.empty(),
                    TreePMap.empty(),
                    HashTreePMap.empty(),
                    PartitionSummary.EMPTY,
                    0,
                    VoterSet.EMPTY,
                    CoordinationImage.EMPTY,
                    AclRules.NONE,
                    BrokerConfigsImage.EMPTY,
                    GroupConfigsImage.EMPTY,
                    QuotasImage.EMPTY,
                    UsersImage.EMPTY,
                    BalancerImage.EMPTY,
                    TiersImage.EMPTY,
                    MirrorsImage.EMPTY,
                    TreePMap.empty());

    /** Returns the same state with another log index and term. */
    public MetadataImage at(long otherIndex, long otherTerm) {
        return new MetadataImage(
                otherIndex,
                otherTerm,
                cluster,
                brokers,
                topics,
                topicNames,
                summary,
                nextProducerId,
                voters,
                coordination,
                acls,
                brokerConfigs,
                groupConfigs,
                quotas,
                users,
                balancer,
                tiers,
                mirrors,
                requests);
    }

    public Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    public Optional<TopicImage> topic(UUID id) {
        String name = topicNames.get(id);
        return name == null ? Optional.empty() : topic(name);
    }

    /**
     * Returns the partitions that their preferred leader does not lead, including those without a
     * leader, ordered by topic name and index. The cost is proportional to their number.
     */
    public Stream<PartitionRef> displacedPartitions() {
        return summary.displaced().entrySet().stream()
                .flatMap(entry -> {
                    TopicImage topic = topic(entry.getKey()).orElseThrow();
                    return entry.getValue().stream().map(i -> new PartitionRef(topic, i));
                });
    }

    /**
     * The partitions with a replica on this broker, by topic name and index. Unless there are none,
     * this scans the replica lists of the cluster: it is not for periodic work (ADR 81).
     */
    public List<PartitionRef> partitionsOn(int brokerId) {
        int count = summary.load(brokerId).replicas();
        Integer boxedId = brokerId;
        List<PartitionRef> found = new ArrayList<>(count);
        Iterator<TopicImage> remaining = topics.values().iterator();
        while (found.size() < count && remaining.hasNext()) {
            TopicImage topic = remaining.next();
            List<PartitionImage> partitions = topic.partitions();
            for (int i = 0; i < partitions.size(); i++) {
                if (partitions.get(i).replicas().contains(boxedId)) {
                    found.add(new PartitionRef(topic, i));
                }
            }
        }
        return found;
    }

    public Optional<PartitionImage> partition(TopicIdPartition id) {
        return topic(id.topicId())
                .filter(topic -> id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()));
    }

    public TierMode tierMode(TopicImage topic) {
        return TierMode.of(topic.configs(), topic.internal(), brokerConfigs.backsUp());
    }

    /** Whether the topic has data in the object store, because it is tiered or backed up. */
    public boolean hasTier(TopicImage topic) {
        return tierMode(topic) != TierMode.NONE;
    }

    /**
     * Returns the names of the non-internal topics whose new records are not uploaded to the object
     * store.
     */
    public List<String> unprotectedTopics() {
        return topics.values().stream()
                .filter(topic -> !topic.internal() && !tierMode(topic).uploads(topic.configs()))
                .map(TopicImage::name)
                .toList();
    }

    /** The topics that a mirror copies or has copied, by name. This scans all topics. */
    public List<TopicImage> topicsOf(String mirror) {
        return topics.values().stream()
                .filter(topic ->
                        topic.mirror().filter(copy -> copy.mirror().equals(mirror)).isPresent())
                .toList();
    }

    public Optional<BrokerImage> broker(int id) {
        return Optional.ofNullable(brokers.get(id));
    }

    /**
     * All nodes that ever registered and were not unregistered, by id. This includes
     * controller-only nodes: use {@link #replicaHosts} to place or count replicas.
     */
    public Collection<BrokerImage> allBrokers() {
        return brokers.values();
    }

    /** The registered nodes that can host replicas, up or not, by id. */
    public List<BrokerImage> replicaHosts() {
        return brokers.values().stream().filter(broker -> !broker.controllerOnly()).toList();
    }

    /** Whether the node is registered as one that must never get a replica. */
    public boolean isControllerOnly(int nodeId) {
        BrokerImage node = brokers.get(nodeId);
        return node != null && node.controllerOnly();
    }

    /** Whether the broker is registered and unfenced. */
    public boolean isUp(int brokerId) {
        BrokerImage broker = brokers.get(brokerId);
        return broker != null && !broker.fenced();
    }

    /**
     * Whether the broker is unfenced and not shutting down, so that it may take leaderships and
     * join ISRs.
     */
    public boolean isActive(int brokerId) {
        BrokerImage broker = brokers.get(brokerId);
        return broker != null && !broker.fenced() && !broker.shuttingDown();
    }

    /**
     * The cluster's identity, which is fixed at bootstrap, with its feature levels and its position
     * in the sequence of batches.
     *
     * @param id the cluster id, or empty before bootstrap
     * @param lastBatchSequence the sequence of the last batch that was not ignored
     * @param terms the latest controller terms, oldest first, recorded from {@code
     *     metadata.version} 10 on
     */
    public record ClusterInfo(
            String id,
            long createdAtMillis,
            int coordinationShardCount,
            PSortedMap<String, Integer> featureLevels,
            long lastBatchSequence,
            List<ControllerTerm> terms) {

        static final int TERMS_MAX = 1_000;

        public ClusterInfo {
            terms = List.copyOf(terms);
        }

        /** Returns the state after a batch that was committed in {@code term}. */
        ClusterInfo after(long sequence, long term, long atMillis) {
            List<ControllerTerm> next = terms;
            boolean recordsTerms = !id.isEmpty() && supports(Capability.CONTROLLER_TERMS);
            if (recordsTerms && (terms.isEmpty() || terms.get(terms.size() - 1).term() != term)) {
                int dropped = terms.size() == TERMS_MAX ? 1 : 0;
                next = new ArrayList<>(terms.subList(dropped, terms.size()));
                next.add(new ControllerTerm(term, sequence, atMillis));
            }
            return new ClusterInfo(
                    id, createdAtMillis, coordinationShardCount, featureLevels, sequence, next);
        }

        /** The term in which a batch was committed; empty if that is not recorded. */
        public Optional<ControllerTerm> termAt(long sequence) {
            for (int i = terms.size() - 1; i >= 0; i--) {
                if (terms.get(i).firstSequence() <= sequence) {
                    return Optional.of(terms.get(i));
                }
            }
            return Optional.empty();
        }

        /**
         * Whether the batch is older than all recorded terms, and the list is full and so may have
         * lost its term.
         */
        public boolean mayHaveDroppedTermAt(long sequence) {
            return terms.size() == TERMS_MAX && sequence < terms.get(0).firstSequence();
        }

        /** Whether all nodes are known to have the capability, so that it may be used. */
        public boolean supports(Capability capability) {
            return capability.isSupportedAt(metadataVersion());
        }

        /**
         * Whether a default that a release has changed applies, which it does only in clusters
         * bootstrapped since then.
         */
        public boolean hasDefault(ChangedDefault changed) {
            return hasDefaultsOf(changed.level());
        }

        /** Whether it was bootstrapped at {@code version} or later, and so has its defaults. */
        public boolean hasDefaultsOf(int version) {
            return featureLevels.getOrDefault(FeatureLevel.DEFAULTS, 0) >= version;
        }

        /**
         * Returns {@code metadata.version}, which limits the records that may be written ({@link
         * FeatureLevel#METADATA}). Before bootstrap it is the latest level that this release
         * supports.
         */
        public int metadataVersion() {
            return featureLevels.getOrDefault(
                    FeatureLevel.METADATA,
                    id.isEmpty() ? FeatureLevel.METADATA_LATEST : FeatureLevel.METADATA_FIRST);
        }
    }

    /**
     * The stored response to a request that changed the metadata, kept for retries. The array is
     * never modified.
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record RequestResult(byte[] result, long atMillis) {
        @Override
        public boolean equals(Object other) {
            return other instanceof RequestResult that
                    && atMillis == that.atMillis
                    && Arrays.equals(result, that.result);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(result) + Long.hashCode(atMillis);
        }
    }
}
