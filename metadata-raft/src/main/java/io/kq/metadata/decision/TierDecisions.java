package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TiersImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides the brokers' changes to the metadata of tiered storage, and fences those of stale
 * leaders. Each partition has a {@link TierPointer}, which names its latest <i>manifest</i>: the
 * object that lists its uploaded data.
 *
 * <p>Only a partition's leader, in its current epoch, may change the pointer, so a new leader's
 * image has every commit of its predecessors. A deleted topic has no leaders, so any broker may
 * commit its next manifest. Pure, except that it draws a random <i>generation</i> from the {@link
 * Turn} to identify the objects of a newly tiered topic.
 */
public final class TierDecisions {

    private TierDecisions() {}

    /** Accepts or rejects each commit separately, on top of those before it. */
    public static Decision<List<Optional<RejectedException>>> commit(
            CommitTiers operation, MetadataImage image, Turn turn) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Optional<RejectedException>> results = new ArrayList<>();
        TiersImage tiers = image.tiers();
        for (TierCommit commit : operation.commits()) {
            try {
                for (MetadataRecord record :
                        commit.accept(
                                new CommitDecider(operation.brokerId(), image, tiers, turn))) {
                    if (record instanceof TierChanged changed) {
                        tiers = tiers.with(changed.fact());
                    }
                    records.add(record);
                }
                results.add(Optional.empty());
            } catch (RejectedException e) {
                results.add(Optional.of(e));
            }
        }
        return Decision.of(records, results);
    }

    /**
     * Decides one commit. Each method returns its records, or none if it has already taken effect.
     */
    private record CommitDecider(int brokerId, MetadataImage image, TiersImage tiers, Turn turn)
            implements TierCommit.Visitor<List<MetadataRecord>> {

        @Override
        public List<MetadataRecord> onAdvanceStart(TierCommit.AdvanceStart commit) {
            TopicIdPartition partition = commit.partition();
            requireLeader(partition, commit.leaderEpoch());
            Optional<TierPointer> current = tiers.pointer(partition);
            TierPointer next =
                    current.orElseGet(() -> firstPointer(partition.topicId()))
                            .startingAt(commit.startOffset());
            return current.equals(Optional.of(next))
                    ? List.of()
                    : recorded(new TierFact.Pointer(partition, next));
        }

        private TierPointer firstPointer(UUID topicId) {
            TierId tier =
                    tiers.tierOf(topicId)
                            .orElseGet(() -> new TierId(topicId, turn.random().nextLong()));
            return TierPointer.initial(tier.generation(), 0).in(tier, topicId);
        }

        @Override
        public List<MetadataRecord> onPublish(TierCommit.Publish commit) {
            TierPointer proposed = commit.next();
            TierPointer current =
                    replacedBy(commit)
                            .filter(pointer -> pointer.generation() == proposed.generation())
                            .orElseThrow(() -> stale("tiering was turned off since the upload"));
            if (current.sequence() == proposed.sequence()
                    && current.manifest().equals(proposed.manifest())) {
                return List.of();
            }
            if (proposed.sequence() != current.sequence() + 1) {
                throw stale(
                        "manifest "
                                + proposed.sequence()
                                + " does not follow "
                                + current.sequence());
            }
            UUID topicId = commit.partition().topicId();
            TierPointer next =
                    proposed.startingAt(current.startOffset()).in(current.tier(topicId), topicId);
            if (next.endOffset() < current.endOffset()) {
                throw stale("the manifest ends before offset " + current.endOffset());
            }
            return recorded(new TierFact.Pointer(commit.partition(), next));
        }

        private Optional<TierPointer> replacedBy(TierCommit.Publish commit) {
            if (commit.leaderEpoch() != TierCommit.Publish.DELETED_TOPIC) {
                requireLeader(commit.partition(), commit.leaderEpoch());
                return tiers.pointer(commit.partition());
            }
            Capability.OBJECT_TRIMMING.require(
                    image.cluster().metadataVersion(), "Trimming an object of a deleted topic");
            TierPointer kept = tiers.kept().pointers().get(commit.partition());
            if (kept == null) {
                throw stale("the deleted topic was restored or purged");
            }
            return Optional.of(kept);
        }

        @Override
        public List<MetadataRecord> onClaimStore(TierCommit.ClaimStore commit) {
            return tiers.claim().isPresent()
                    ? List.of()
                    : recorded(new TierFact.StoreClaimed(commit.claimId()));
        }

        @Override
        public List<MetadataRecord> onEmptied(TierCommit.Emptied commit) {
            return tiers.tombstones().contains(commit.tier())
                    ? recorded(new TierFact.Tombstone(commit.tier(), false))
                    : List.of();
        }

        @Override
        public List<MetadataRecord> onExpired(TierCommit.Expired commit) {
            KeptTopic topic = tiers.kept().topics().get(commit.topicId());
            return topic != null
                            && topic.purgeAtMillis(image.cluster().createdAtMillis())
                                    <= turn.nowMillis()
                    ? recorded(TierFact.KeptRemoved.purged(topic.id()))
                    : List.of();
        }

        @Override
        public List<MetadataRecord> onCompacted(TierCommit.Compacted commit) {
            return image.topic(commit.topicId())
                    .filter(topic -> !tiers.formerlyCompacted().contains(topic.id()))
                    .map(topic -> recorded(new TierFact.CompactionEnded(topic.id())))
                    .orElse(List.of());
        }

        @Override
        public List<MetadataRecord> onRecordRetention(TierCommit.RecordRetention commit) {
            Capability.RECORDED_RETENTION.require(
                    image.cluster().metadataVersion(), "Recording a broker's retention");
            DrainDecisions.require(brokerId, image);
            Map<String, String> stored = image.brokerConfigs().of(brokerId);
            return commit.retention().toRecords(brokerId).stream()
                    .filter(change ->
                            !change.value().equals(Optional.ofNullable(stored.get(change.key()))))
                    .map(MetadataRecord.class::cast)
                    .toList();
        }

        private static List<MetadataRecord> recorded(TierFact fact) {
            return List.of(new TierChanged(fact));
        }

        private void requireLeader(TopicIdPartition id, int leaderEpoch) {
            PartitionImage partition =
                    image.partition(id)
                            .orElseThrow(() ->
                                    new RejectedException(
                                            ErrorCode.PARTITION_NOT_FOUND,
                                            "the partition " + id + " does not exist"));
            if (partition.leader() != brokerId || partition.leaderEpoch() != leaderEpoch) {
                throw new RejectedException(
                        ErrorCode.FENCED_LEADER_EPOCH,
                        "broker "
                                + partition.leader()
                                + " leads in epoch "
                                + partition.leaderEpoch());
            }
            if (!image.hasTier(image.topic(id.topicId()).orElseThrow())) {
                throw stale("the topic is not tiered");
            }
        }

        private static RejectedException stale(String reason) {
            return new RejectedException(ErrorCode.FAILED_PRECONDITION, reason);
        }
    }
}
