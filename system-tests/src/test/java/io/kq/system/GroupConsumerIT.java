package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.group.AssignmentListener;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.KqExtension;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A member of a group as an application has it. */
@Tag("rotation")
class GroupConsumerIT {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private static final String COMMITTED = "billing +orders +\\d +\\d+ .*";

    @TempDir private Path directory;

    @RegisterExtension
    final KqExtension kq = new KqExtension(EmbeddedKq.builder().topic("orders", 2));

    private Shell shell;

    @BeforeEach
    void start() {
        shell =
                Shell.in(directory)
                        .with("KQ_BOOTSTRAP_SERVER", kq.bootstrapServers())
                        .embeddingCommands();
        shell.run("seq 1000 | kq produce --topic orders");
    }

    private static ConsumerConfig resetTo(ConsumerConfig.Reset reset) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        return new ConsumerConfig(defaults.partitionBytesMax(), defaults.prefetchBytesMax(), reset);
    }

    /** Polls until there were {@code refusals}, and then on until {@code count} records came. */
    private static List<ConsumerRecord> read(KqGroupConsumer consumer, int refusals, int count) {
        List<ConsumerRecord> records = new ArrayList<>();
        int[] refused = {0};
        eventually(
                refusals + " refusals and " + count + " records",
                () -> {
                    try {
                        records.addAll(consumer.poll(Duration.ofMillis(100)));
                    } catch (RejectedException e) {
                        assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
                        assertThat(e.metadata()).containsEntry("partition", SECOND.toString());
                        refused[0]++;
                    }
                    return refused[0] >= refusals && records.size() >= count;
                });
        return records;
    }

    @Test
    void partitionWithoutPositionIsSaidUntilTheApplicationSeeks() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        GroupConfig group = GroupConfig.of("billing");
        ConsumerConfig reset = ConsumerConfig.defaults();
        assertThat(reset.reset()).isEqualTo(ConsumerConfig.Reset.NONE);
        try (KqGroupConsumer consumer = KqGroupConsumer.open(client, reset, group)) {
            consumer.subscribe(Subscription.topics("orders"));
            eventually("it has its share", () -> hasBoth(consumer));
            consumer.seek(FIRST, KqConsumer.Position.EARLIEST);
            List<ConsumerRecord> first = read(consumer, 3, 1);
            assertThat(consumer.assignment()).containsExactly(FIRST);
            consumer.seek(SECOND, KqConsumer.Position.offset(10));
            List<ConsumerRecord> rest = read(consumer, 0, 990 - first.size());
            assertThat(rest.stream().filter(r -> r.partition() == 1).findFirst())
                    .hasValueSatisfying(record -> assertThat(record.offset()).isEqualTo(10));
            consumer.commit(Map.of(SECOND, GroupOffset.of(20)));
        }
    }

    /** What it was told to begin with, as the member that it was before, is of no interest then. */
    @Test
    void memberThatDidNotPollGoesOnWhereTheGroupIs() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        GroupConfig base = GroupConfig.of("billing");
        GroupConfig impatient =
                new GroupConfig(
                        base.groupId(),
                        base.instanceId(),
                        base.clientId(),
                        base.assignor(),
                        base.sessionTimeout(),
                        base.rebalanceTimeout(),
                        Duration.ofSeconds(1),
                        base.autoCommit());
        try (KqGroupConsumer consumer =
                KqGroupConsumer.open(client, ConsumerConfig.defaults(), impatient)) {
            consumer.subscribe(Subscription.topics("orders"));
            eventually("it has its share", () -> hasBoth(consumer));
            consumer.seek(FIRST, KqConsumer.Position.EARLIEST);
            String reset = "kq groups --reset-offsets --group billing --topic orders --execute";
            eventually(
                    "it is no member any more",
                    () -> shell.run(reset + " --to-offset 50").exitCode() == 0);
            assertThat(read(consumer, 0, 900)).allMatch(record -> record.offset() >= 50);
        }
    }

    /** Else whoever takes over would begin at a later end, and what came between is lost. */
    @Test
    void groupKnowsAtOnceWhereItBegan() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        GroupConfig group =
                GroupConfig.of("billing").withAutoCommit(Optional.of(Duration.ofHours(1)));
        ConsumerConfig latest = resetTo(ConsumerConfig.Reset.LATEST);
        try (KqGroupConsumer consumer = KqGroupConsumer.open(client, latest, group)) {
            consumer.subscribe(Subscription.topics("orders"));
            eventually(
                    "both are committed",
                    () -> {
                        consumer.poll(Duration.ofMillis(10));
                        String described =
                                shell.run("kq groups --describe --group billing --offsets").out();
                        return described.lines().filter(l -> l.matches(COMMITTED)).count() == 2;
                    });
        }
    }

    private static boolean hasBoth(KqGroupConsumer consumer) {
        try {
            consumer.poll(Duration.ofMillis(10));
        } catch (RejectedException noPosition) {
            assertThat(noPosition.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        return consumer.starting().size() == 2;
    }

    /** A worker that goes on while another thread closes must not keep the process for ever. */
    @Test
    void memberThatIsRefusedAnotherSubscriptionReadsOn() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        GroupConfig group = GroupConfig.of("billing");
        ConsumerConfig earliest = resetTo(ConsumerConfig.Reset.EARLIEST);
        try (KqGroupConsumer consumer = KqGroupConsumer.open(client, earliest, group)) {
            consumer.subscribe(Subscription.topics("orders"));
            assertThat(read(consumer, 0, 1000)).hasSize(1000);
            consumer.subscribe(Subscription.pattern("orders("));
            eventually(
                    "the refusal is told",
                    () -> {
                        RejectedException refusal =
                                catchThrowableOfType(
                                        RejectedException.class,
                                        () -> consumer.poll(Duration.ofMillis(100)));
                        return refusal != null && refusal.getMessage().contains("RE2");
                    });
            shell.run("seq 10 | kq produce --topic orders");
            assertThat(read(consumer, 0, 10)).hasSize(10);
        }
    }

    @Test
    void closedClientsSaySoWhateverTheyAreAsked() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        KqGroupConsumer consumer =
                KqGroupConsumer.open(
                        client, ConsumerConfig.defaults(), GroupConfig.of("idle-workers"));
        CompletableFuture<?> polling = answer(() -> consumer.poll(Duration.ofMinutes(5)));
        consumer.close();
        KqAdmin admin = KqAdmin.open(client);
        admin.close();
        KqProducer producer = KqProducer.open(client, ProducerConfig.defaults());
        producer.close();

        for (CompletableFuture<?> answer :
                List.of(
                        polling,
                        answer(() -> consumer.poll(Duration.ofMillis(100))),
                        consumer.commitAsync(Map.of(FIRST, GroupOffset.of(1))),
                        answer(() -> consumer.offsets(Set.of(FIRST))),
                        answer(() -> producer.partitionCount("orders")),
                        admin.listTopics())) {
            assertThat(answer)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableOfType(ExecutionException.class)
                    .withMessageContaining("is closed");
        }
    }

    @Test
    void memberThatThePollingThreadClosesCommitsThePolledRecords() {
        KqGroupConsumer consumer = memberThatHasPolledAll();
        long first = consumer.position(FIRST);
        consumer.close();
        assertLeftAt(first, 1_000 - first);
    }

    /** The application's thread may still be at work on them. */
    @Test
    void memberThatACallbackClosesLeavesWithoutCommittingThePolledRecords() {
        KqGroupConsumer consumer = memberThatHasPolledAll();
        eventually("a callback has closed it", () -> closeInCallback(consumer));
        assertLeftAt(1, 0);
    }

    @Test
    void memberThatAnotherThreadClosesEndsItsPollAndCommitsNothing() {
        KqGroupConsumer consumer = memberThatHasPolledAll();
        FutureTask<?> poll = new FutureTask<>(() -> consumer.poll(Duration.ofMinutes(5)));
        Thread polling = new Thread(poll, "polls");
        polling.start();
        eventually("the poll waits", () -> polling.getState() == Thread.State.TIMED_WAITING);

        consumer.close();

        assertThat(poll)
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("is closed");
        assertLeftAt(0, 0);
    }

    @Test
    void memberThatItsListenerClosesEndsItsPollAndCommitsThePolledRecords() {
        KqGroupConsumer consumer = memberThatHasPolledAll();
        long first = consumer.position(FIRST);
        consumer.subscribe(
                Subscription.topics("others"),
                new AssignmentListener() {
                    @Override
                    public void onAssigned(Set<TopicPartition> partitions) {}

                    @Override
                    public void onRevoked(Set<TopicPartition> partitions) {
                        consumer.close();
                    }
                });

        assertThatExceptionOfType(RejectedException.class)
                .isThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                .withMessageContaining("is closed");
        assertLeftAt(first, 1_000 - first);
    }

    @Test
    void memberThatIsInterruptedReturnsFromItsPoll() {
        try (KqGroupConsumer consumer = memberThatHasPolledAll()) {
            CompletableFuture<?> staysInterrupted =
                    answer(() -> {
                        Thread.currentThread().interrupt();
                        assertThat(consumer.poll(Duration.ofMinutes(5))).isEmpty();
                        return Thread.interrupted();
                    });
            assertThat(staysInterrupted).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
        }
    }

    private KqGroupConsumer memberThatHasPolledAll() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        ConsumerConfig earliest = resetTo(ConsumerConfig.Reset.EARLIEST);
        GroupConfig group =
                GroupConfig.of("billing").withAutoCommit(Optional.of(Duration.ofHours(1)));
        KqGroupConsumer consumer = KqGroupConsumer.open(client, earliest, group);
        consumer.subscribe(Subscription.topics("orders"));
        read(consumer, 0, 1_000);
        return consumer;
    }

    private void assertLeftAt(long first, long second) {
        String describe = "kq groups --describe --group billing";
        eventually(
                "it has left", () -> shell.run(describe).err().contains("has no active members."));
        assertThat(shell.run(describe).out())
                .containsPattern("billing +orders +0 +" + first + " ")
                .containsPattern("billing +orders +1 +" + second + " ");
    }

    /** False if the commit was over so soon that its callback ran on this thread. */
    private static boolean closeInCallback(KqGroupConsumer consumer) {
        Thread application = Thread.currentThread();
        return consumer.commitAsync(Map.of(FIRST, GroupOffset.of(1)))
                .thenApply(done -> {
                    boolean elsewhere = !Thread.currentThread().equals(application);
                    if (elsewhere) {
                        // A poll that is refused does not make this the polling thread.
                        assertThatIllegalStateException()
                                .isThrownBy(() -> consumer.poll(Duration.ZERO));
                        consumer.close();
                    }
                    return elsewhere;
                })
                .join();
    }

    private static CompletableFuture<?> answer(Supplier<?> question) {
        return CompletableFuture.supplyAsync(question, task -> new Thread(task, "asks").start());
    }

    @Test
    void consumerWithoutSubscriptionPollsInVainForLongerThanASession() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        GroupConfig group = GroupConfig.of("billing").withSessionTimeout(Duration.ofSeconds(1));
        try (KqGroupConsumer consumer =
                KqGroupConsumer.open(client, ConsumerConfig.defaults(), group)) {
            CompletableFuture<?> polls =
                    answer(() -> {
                        for (int i = 0; i < 15; i++) {
                            assertThat(consumer.poll(Duration.ofMillis(100))).isEmpty();
                        }
                        return "";
                    });
            assertThat(polls).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    /** It would end the stream on which others wait, and be sent again on the next one. */
    @Test
    void commitThatNoNodeWouldReadIsRefusedAlone() {
        ClientConfig client = ClientConfig.of(kq.bootstrapServers());
        try (KqGroupConsumer consumer =
                KqGroupConsumer.open(
                        client, ConsumerConfig.defaults(), GroupConfig.of("billing"))) {
            consumer.subscribe(Subscription.topics("orders"));
            eventually("it has its share", () -> hasBoth(consumer));
            GroupOffset wordy = new GroupOffset(1, OptionalInt.empty(), "x".repeat(5_000_000));

            CompletableFuture<Void> tooLarge = consumer.commitAsync(Map.of(FIRST, wordy));
            consumer.commit(Map.of(SECOND, GroupOffset.of(20)));

            assertThat(tooLarge)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableOfType(ExecutionException.class)
                    .withMessageContaining("5000");
        }
    }
}
