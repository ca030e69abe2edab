package io.kq.broker.restore;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Kept;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Tiers;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.tier.KeptTopic;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The tiers of a backup's deleted topics. Since the backup, one may have been purged, or restored
 * and written to. Blocking.
 */
final class KeptTiers {

    private KeptTiers() {}

    /** A backup that has only the deleted topics, as if they existed. */
    static ClusterBackup asTopics(ClusterBackup backup) {
        Kept kept = backup.tiers().kept();
        return new ClusterBackup(
                        backup.clusterId(),
                        backup.takenAtMillis(),
                        backup.rules(),
                        kept.topics().stream().map(KeptTiers::asTopic).toList(),
                        List.of())
                .withTiers(new Tiers(kept.pointers(), Set.of(), Set.of()));
    }

    private static Topic asTopic(KeptTopic topic) {
        Partition unplaced = new Partition(List.of(), topic.leaderEpoch());
        return new Topic(
                topic.name(),
                topic.id(),
                Collections.nCopies(topic.partitionCount(), unplaced),
                topic.configs(),
                /* internal= */ false,
                0);
    }

    /** Damage is only a warning, because the cluster does not need these topics. */
    static BucketSurvey survey(
            ClusterBackup backup,
            ObjectStore store,
            BucketSurvey.Purpose purpose,
            RestoreCommand.Surroundings outside)
            throws ObjectStoreException, InterruptedException {
        ClusterBackup deleted = asTopics(backup);
        if (deleted.topics().isEmpty()) {
            return new BucketSurvey(deleted, Map.of(), List.of());
        }
        outside.out()
                .println(
                        "  "
                                + deleted.topics().size()
                                + " deleted topic(s), which kq topics restore brings back");
        BucketSurvey survey =
                BucketSurvey.of(
                        new RestoredRetention(deleted, Map.of(), true, StaticRetention.UNLIMITED),
                        store,
                        purpose,
                        outside);
        survey.damage().forEach(line -> outside.err().println("warning: deleted topic " + line));
        return survey;
    }

    /**
     * The backup with what their {@link #survey} has found, and the epochs of a restored cluster.
     */
    static ClusterBackup updated(ClusterBackup backup, BucketSurvey survey) {
        ClusterBackup found = survey.updated();
        Tiers tiers = backup.tiers();
        List<KeptTopic> topics =
                IntStream.range(0, found.topics().size())
                        .mapToObj(i ->
                                updated(
                                        tiers.kept().topics().get(i),
                                        found.topics().get(i).partitions()))
                        .toList();
        return backup.withTiers(
                new Tiers(
                        tiers.pointers(),
                        tiers.tombstones(),
                        tiers.formerlyCompacted(),
                        tiers.logEnds(),
                        new Kept(topics, found.tiers().pointers())));
    }

    private static KeptTopic updated(KeptTopic topic, List<Partition> partitions) {
        int epoch = partitions.stream().mapToInt(Partition::leaderEpoch).max().orElse(0);
        return new KeptTopic(
                topic.id(),
                topic.name(),
                partitions.size(),
                topic.replicationFactor(),
                epoch + RestoredCluster.EPOCHS_LEFT_OUT,
                topic.configs(),
                topic.formerlyCompacted(),
                topic.deletedAtMillis(),
                topic.keepMillis(),
                topic.details());
    }
}
