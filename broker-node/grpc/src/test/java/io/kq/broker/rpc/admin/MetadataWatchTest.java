package io.kq.broker.rpc.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.ServerCallStreamObserver;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.request.admin.QuorumDescriber;
import io.kq.broker.rpc.UuidBytes;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.v1.Topic;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import io.kq.v1.WatchMetadataResponse.UpdateCase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What those are told who watch the metadata of a node. */
class MetadataWatchTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private boolean outOfTouch;
    private final MetadataWatch watch =
            new MetadataWatch(
                    metadata,
                    new QuorumView(new QuorumDescriber(metadata, Optional::empty, List.of())),
                    () -> outOfTouch,
                    loop,
                    clock);

    /** A client that writes down what it is told. */
    private static final class Client extends ServerCallStreamObserver<WatchMetadataResponse> {
        private final List<UpdateCase> told = new ArrayList<>();
        private final List<String> topics = new ArrayList<>();
        private final List<WatchMetadataResponse> responses = new ArrayList<>();
        private boolean ready = true;
        private boolean stallsAfterEach;
        private Runnable onReady = () -> {};
        private @Nullable Throwable end;

        @Override
        public void onNext(WatchMetadataResponse value) {
            told.add(value.getUpdateCase());
            responses.add(value);
            ready = !stallsAfterEach;
            value.getChange().getTopicsList().forEach(topic -> topics.add(topic.getName()));
        }

        @Override
        public void onError(Throwable failure) {
            end = failure;
        }

        @Override
        public void onCompleted() {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}
    }

    private Client client() {
        return client(new Client(), WatchMetadataRequest.newBuilder());
    }

    private Client client(Client client, WatchMetadataRequest.Builder request) {
        watch.add(client, request.build(), Access.full());
        loop.runDue();
        return client;
    }

    private void pass(Duration time) {
        for (long ms = 0; ms < time.toMillis(); ms += 100) {
            clock.advance(Duration.ofMillis(100));
            loop.runDue();
        }
    }

    @Test
    void tellsASnapshotThenChangesAndHeartbeats() {
        Client client = client();
        metadata.broker(0, 9092, 1);
        loop.runDue();
        pass(Duration.ofMillis(2_500));
        assertThat(client.told)
                .containsExactly(
                        UpdateCase.SNAPSHOT,
                        UpdateCase.CHANGE,
                        UpdateCase.HEARTBEAT,
                        UpdateCase.HEARTBEAT);
    }

    @Test
    void clientThatDidNotReadIsToldOnceWhatItMissedAndThenWhatIsNew() {
        Client reads = client();
        Client busy = client();
        busy.ready = false;
        topic("a");
        topic("b");
        busy.ready = true;
        busy.onReady.run();
        loop.runDue();
        topic("c");
        assertThat(reads.topics).containsExactly("a", "b", "c");
        assertThat(busy.topics).containsExactly("a", "b", "c");
        assertThat(busy.told)
                .containsExactly(UpdateCase.SNAPSHOT, UpdateCase.CHANGE, UpdateCase.CHANGE);
    }

    private void topic(String name) {
        metadata.topic(name, Map.of(), 0);
        loop.runDue();
    }

    @Test
    void sendsItsClientsElsewhereWhenItLosesTouchWithTheController() {
        Client client = client();
        outOfTouch = true;
        pass(Duration.ofSeconds(1));
        assertThat(client.end)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_READY));
    }

    @Test
    void whoComesAllTheSameIsToldWhatThereIsAndThenNothingUntilItIsInTouchAgain() {
        outOfTouch = true;
        pass(Duration.ofSeconds(1));
        Client client = client();
        pass(Duration.ofSeconds(10));
        assertThat(client.told).containsExactly(UpdateCase.SNAPSHOT);
        assertThat(client.end).isNull();
        outOfTouch = false;
        pass(Duration.ofSeconds(1));
        assertThat(client.told).containsExactly(UpdateCase.SNAPSHOT, UpdateCase.HEARTBEAT);
    }

    private void largeTopics(int count) {
        int[] leaders = new int[10_000];
        Arrays.fill(leaders, 499);
        IntStream.range(0, count).forEach(i -> metadata.topic("large-" + i, Map.of(), leaders));
        loop.runDue();
    }

    private void resume(Client client) {
        client.ready = true;
        client.onReady.run();
        loop.runDue();
    }

    @Test
    void watcherOfOneTopicReceivesNothingOfTheOthers() {
        topic("mine");
        Client early = client(new Client(), WatchMetadataRequest.newBuilder().addTopics("mine"));
        largeTopics(10);
        metadata.delete("large-0");
        loop.runDue();
        Client late = client(new Client(), WatchMetadataRequest.newBuilder().addTopics("mine"));

        assertThat(early.told).containsExactly(UpdateCase.SNAPSHOT);
        assertThat(late.responses.get(0).getSnapshot().getTopicsList())
                .extracting(Topic::getName)
                .containsExactly("mine");
    }

    @Test
    void watcherOfNoTopicStillLearnsOfBrokers() {
        topic("a");
        Client client =
                client(new Client(), WatchMetadataRequest.newBuilder().setExcludeTopics(true));
        topic("b");
        metadata.broker(7, 9092, 1);
        loop.runDue();

        assertThat(client.told).containsExactly(UpdateCase.SNAPSHOT, UpdateCase.CHANGE);
        assertThat(client.responses.get(0).getSnapshot().getTopicsList()).isEmpty();
        assertThat(client.topics).isEmpty();
        assertThat(client.responses.get(1).getChange().getBrokers(0).getId()).isEqualTo(7);
    }

    @Test
    void slowWatcherOfNamedTopicsLearnsWhatWasRecreatedAndChanged() {
        UUID first = metadata.topic("recreated", Map.of(), 0);
        topic("moved");
        topic("same");
        Client client =
                client(
                        new Client(),
                        WatchMetadataRequest.newBuilder()
                                .addAllTopics(List.of("recreated", "moved", "same")));
        client.ready = false;
        metadata.delete("recreated");
        topic("recreated");
        topic("other");
        metadata.lead("moved", 0, 1, List.of(1));
        metadata.broker(1, 9092, 1);
        loop.runDue();
        resume(client);

        assertThat(client.topics).containsExactly("moved", "recreated");
        assertThat(client.responses.get(1).getChange().getRemovedTopicIdsList())
                .containsExactly(UuidBytes.of(first));
        assertThat(client.responses.get(1).getChange().getBrokersCount()).isOne();
    }

    @Test
    @Tag("heavy")
    void splitsALargeSnapshotAtTheClientsPaceAndSendsLaterChangesAfterIt() {
        largeTopics(30);
        Client whole = client();
        Client split = new Client();
        split.stallsAfterEach = true;
        client(split, WatchMetadataRequest.newBuilder().setSplitUpdates(true));
        topic("later");
        assertThat(split.responses).singleElement().matches(WatchMetadataResponse::getHasMore);

        split.stallsAfterEach = false;
        resume(split);

        WatchMetadataResponse.Builder merged = WatchMetadataResponse.newBuilder();
        split.responses.stream()
                .filter(WatchMetadataResponse::hasSnapshot)
                .forEach(merged::mergeFrom);
        assertThat(whole.responses.get(0).getSerializedSize())
                .isGreaterThan(MessageLimits.MESSAGE_BYTES_MAX);
        assertThat(merged.clearHasMore().build().equals(whole.responses.get(0))).isTrue();
        assertThat(split.responses)
                .extracting(WatchMetadataResponse::getSerializedSize)
                .allMatch(bytes -> bytes <= UpdateParts.PART_BYTES_MAX);
        assertThat(split.told).endsWith(UpdateCase.SNAPSHOT, UpdateCase.CHANGE);
        assertThat(split.responses)
                .extracting(WatchMetadataResponse::getHasMore)
                .endsWith(true, false, false);
        assertThat(split.topics).containsExactly("later");
    }
}
