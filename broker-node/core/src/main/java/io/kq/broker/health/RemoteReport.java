package io.kq.broker.health;

import io.kq.broker.tiering.TierStatus;
import io.kq.broker.tiering.TieredStorage;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.remote.MeteredObjectStore.Outage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with a node's remote storage.
 *
 * @param failure why requests or uploads fail; empty if none do
 * @param blocker why the node must not write to the store, such as another owner; empty if it may
 * @param diskSeconds until a data directory is full if nothing is uploaded; -1 if unknown
 */
public record RemoteReport(String failure, String blocker, long diskSeconds, List<Damage> damaged) {

    public static final RemoteReport NONE = new RemoteReport("", "", -1, List.of());

    /** A missing or damaged object. */
    public record Damage(TopicPartition partition, String problem) {}

    public RemoteReport {
        damaged = List.copyOf(damaged);
    }

    public static RemoteReport of(
            TieredStorage storage, MetadataImage image, List<DirectoryReport> directories) {
        List<TierStatus> led = storage.led().get();
        Optional<String> outage = storage.store().outage().map(Outage::cause);
        // During an outage, the owner of the store cannot be checked either.
        Optional<String> blocker = storage.storeProblem().get().filter(any -> outage.isEmpty());
        Optional<String> uploadError =
                led.stream()
                        .flatMap(tier -> tier.lastError().stream())
                        .findFirst()
                        .filter(any -> blocker.isEmpty());
        return new RemoteReport(
                outage.or(() -> uploadError).orElse(""),
                blocker.orElse(""),
                diskSeconds(led, image, directories),
                storage.damaged(image).stream()
                        .map(object -> new Damage(object.partition(), object.problem()))
                        .toList());
    }

    /**
     * Only leaders know their upload lag. In a balanced cluster a node stores what it leads times
     * the replication factor. All of that is assumed to go to its fullest directory.
     */
    static long diskSeconds(
            List<TierStatus> led, MetadataImage image, List<DirectoryReport> directories) {
        double bytesPerSecond = 0;
        for (TierStatus tier : led) {
            int replicaCount =
                    image.topic(tier.id().topicId())
                            .map(topic -> topic.partitions().get(0).replicas().size())
                            .orElse(1);
            long seconds = Math.max(1, tier.lagAge().toSeconds());
            bytesPerSecond += (double) tier.lagBytes() * replicaCount / seconds;
        }
        long usableBytes =
                directories.stream()
                        .filter(directory -> directory.freeBytes() >= 0)
                        .mapToLong(one -> Math.max(0, one.freeBytes() - one.reserveBytes()))
                        .min()
                        .orElse(-1);
        return usableBytes < 0 || bytesPerSecond == 0 ? -1 : (long) (usableBytes / bytesPerSecond);
    }
}
