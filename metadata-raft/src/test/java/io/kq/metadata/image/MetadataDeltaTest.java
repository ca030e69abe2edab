package io.kq.metadata.image;

import static io.kq.metadata.image.Images.registered;
import static io.kq.metadata.image.Images.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerFenced;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.BrokerUnregistered;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MetadataDeltaTest {

    private static final int RUNS = 500;
    private static final int CHANGES_MAX = 12;

    private final MetadataImage image =
            Images.with(Images.withBrokers(0, 1), topic(new UUID(0, 0), "t-0", 1, 0, 1));

    /** Of two topics and two brokers; often one that does not fit and changes nothing. */
    private static MetadataRecord any(Random random) {
        int which = random.nextInt(2);
        UUID id = new UUID(0, random.nextInt(4));
        return switch (random.nextInt(7)) {
            case 0, 1 -> topic(id, "t-" + which, 1, 0);
            case 2 -> new TopicDeleted(id);
            case 3 ->
                    new TopicConfigChanged(id, "retention.ms", Optional.of("" + random.nextInt(2)));
            case 4 ->
                    random.nextBoolean()
                            ? new BrokerFenced(which, 100 + which, 2)
                            : new BrokerUnfenced(which, 100 + which, 2);
            case 5 -> new BrokerUnregistered(which, 100 + which);
            default -> registered(which, 100 + which, "");
        };
    }

    @Test
    void mergedDeltasEqualTheDifferenceOfTheirImages() {
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            MetadataDelta all = Images.apply(image, any(random));
            for (int i = random.nextInt(CHANGES_MAX); i > 0; i--) {
                all = all.then(Images.apply(all.after(), any(random), any(random)));
            }
            assertThat(all)
                    .as("seed %d", seed)
                    .isEqualTo(MetadataDelta.between(image, all.after()));
        }
    }

    @Test
    void entryCreatedAndThenRemovedIsNotInTheMergedDelta() {
        UUID id = new UUID(0, 7);
        MetadataDelta made = Images.apply(image, topic(id, "short-lived", 1, 0));
        MetadataDelta gone = Images.apply(made.after(), new TopicDeleted(id));
        assertThat(List.of(made.then(gone).changedTopics(), made.then(gone).removedTopics()))
                .allMatch(Set::isEmpty);
    }
}
