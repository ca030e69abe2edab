package io.kq.metadata.publish;

import static io.kq.metadata.image.Images.batch;
import static io.kq.metadata.image.Images.topic;
import static io.kq.metadata.image.Images.withBrokers;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.codec.FeedCodec;
import io.kq.metadata.codec.FeedWire;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.NoOp;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a voter's feed costs with many followers. */
class FeedFanOutTest {

    private static final int RING_BATCHES = 5;

    private final ManualEventLoop loop = new ManualEventLoop(new ManualClock());
    private final CountingEncoder encoder = new CountingEncoder();
    private final FeedServer server = new FeedServer(loop, encoder, RING_BATCHES, 1 << 20);

    /** Who was sent each image part, in order. */
    private final List<Follower> partReceivers = new ArrayList<>();

    private MetadataImage image = MetadataImage.EMPTY;

    private static final class CountingEncoder implements FeedEncoder {
        int batches;
        int images;

        @Override
        public byte[] batch(MetadataBatch batch) {
            batches++;
            return FeedCodec.ENCODER.batch(batch);
        }

        @Override
        public byte[] imagePart(List<MetadataRecord> records, boolean last) {
            images += last ? 1 : 0;
            return FeedCodec.ENCODER.imagePart(records, last);
        }

        @Override
        public byte[] heartbeat(Optional<ControllerTerm> latestTerm) {
            return FeedCodec.ENCODER.heartbeat(latestTerm);
        }
    }

    private final class Follower implements FeedListener {
        final FollowedImage followed = new FollowedImage(MetadataImage.EMPTY);
        final FeedSubscription subscription = server.follow(-1, 0, this);
        int room;

        Follower(int room) {
            this.room = room;
        }

        @Override
        public boolean isReady() {
            return room > 0;
        }

        @Override
        public void onFrame(FeedFrame frame) {
            room--;
            if (frame.kind() == FeedFrame.Kind.IMAGE_PART) {
                partReceivers.add(this);
            }
            followed.apply(FeedWire.transmit(frame));
        }

        @Override
        public void onEnd() {}

        void unblock() {
            room = Integer.MAX_VALUE;
            subscription.resume();
            loop.runDue();
        }
    }

    @BeforeEach
    void loadAnImageOfSeveralParts() {
        MetadataRecord[] topics =
                IntStream.range(0, 30)
                        .mapToObj(i -> topic(new UUID(1, i), "t" + i, 500, 0))
                        .toArray(MetadataRecord[]::new);
        image = Images.with(withBrokers(0), topics).at(10, 2);
        server.onImageReplaced(image);
    }

    private void applyNoOp() {
        MetadataBatch batch = batch(image, 2, new NoOp());
        image = ImageTransition.apply(image, batch, image.index() + 1, 2).after();
        server.onApplied(image, batch);
        loop.runDue();
    }

    private Follower follow(int room) {
        Follower follower = new Follower(room);
        loop.runDue();
        return follower;
    }

    private void assertCaughtUp(Follower follower) {
        assertThat(follower.followed.image().equals(image)).as("has the voter's image").isTrue();
    }

    @Test
    void encodesTheImageAndEachBatchOnceForAllFollowers() {
        List<Follower> all = Stream.generate(() -> new Follower(1_000)).limit(20).toList();
        loop.runDue();
        applyNoOp();
        applyNoOp();
        all.forEach(this::assertCaughtUp);
        assertThat(encoder.images).isEqualTo(1);
        assertThat(encoder.batches).isEqualTo(2);
    }

    @Test
    void encodesNothingWithoutFollowers() {
        applyNoOp();
        assertThat(encoder.batches + encoder.images).isZero();
    }

    @Test
    void followersTakeTurnsPartByPart() {
        Follower one = new Follower(1_000);
        Follower other = new Follower(1_000);
        loop.runDue();
        assertThat(partReceivers).startsWith(one, other, one, other);
    }

    @Test
    void laterFollowerJoinsTheImageInTransitAndGetsTheBatchesAfterIt() {
        Follower slow = follow(2);
        applyNoOp();
        assertCaughtUp(follow(1_000));
        slow.unblock();
        assertCaughtUp(slow);
        assertThat(encoder.images).isEqualTo(1);
    }

    @Test
    void imageThatTheRingNoLongerContinuesIsNotGivenToAnotherFollower() {
        Follower slow = follow(2);
        for (int i = 0; i <= RING_BATCHES; i++) {
            applyNoOp();
        }
        assertCaughtUp(follow(1_000));
        assertThat(encoder.images).isEqualTo(1);
        slow.unblock();
        assertCaughtUp(slow);
    }

    @Test
    void imageIsReleasedWhenItsLastFollowerFinishesOrLeaves() {
        Follower leaving = follow(2);
        follow(1_000);
        leaving.subscription.close();
        follow(1_000);
        follow(1_000);
        assertThat(encoder.images).isEqualTo(3);
    }
}
