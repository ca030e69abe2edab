package io.kq.cli.consume;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.Delivery;
import io.kq.client.KqShareConsumer;
import io.kq.client.share.AcknowledgeType;
import io.kq.client.share.ShareConfig;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One run of {@code --share}. A record is settled only after it has been written to standard
 * output, and no more are acquired than will be printed.
 */
final class ShareRun {

    private static final Duration WAIT_MAX = Duration.ofSeconds(1);
    private static final Duration TROUBLE_AFTER = Duration.ofSeconds(3);

    private final Session session;
    private final Terminal terminal;
    private final ShareConfig config;
    private final StartOptions options;
    private final AcknowledgeType outcome;
    private final RecordWriter writer;

    private volatile boolean stopping;
    private long count;
    private long untroubledNanos;
    private boolean troubleTold;

    ShareRun(
            Session session,
            ShareConfig config,
            StartOptions options,
            AcknowledgeType outcome,
            RecordWriter writer) {
        this.session = session;
        this.terminal = session.terminal();
        this.config = config;
        this.options = options;
        this.outcome = outcome;
        this.writer = writer;
    }

    void run() {
        config.topics().forEach(this::requireTopic);
        try (KqShareConsumer consumer = session.shareConsumer(config)) {
            terminal.interrupts().onInterrupt(() -> onInterrupt(consumer));
            writer.begin(terminal);
            try {
                work(consumer);
            } catch (RejectedException e) {
                throw Explanation.of(e);
            } finally {
                writer.end(terminal);
                terminal.flush();
                session.notice("Processed a total of " + count + " messages");
            }
        }
    }

    private void requireTopic(String topic) {
        try {
            session.await(session.admin().describeTopic(topic));
        } catch (RejectedException e) {
            throw e.code() == ErrorCode.TOPIC_NOT_FOUND
                    ? Explanation.noTopic(session, e, topic, "kq topics --list")
                    : Explanation.of(e);
        }
    }

    private void work(KqShareConsumer consumer) {
        long countMax = options.maxMessages == null ? Long.MAX_VALUE : options.maxMessages;
        long lastRecordNanos = terminal.clock().nanoTime();
        untroubledNanos = lastRecordNanos;
        while (!stopping && count < countMax) {
            int wanted = (int) Math.min(config.recordsMax(), countMax - count);
            Duration idleLeft = idleLeft(lastRecordNanos);
            List<Delivery> deliveries =
                    consumer.poll(wanted, idleLeft.compareTo(WAIT_MAX) < 0 ? idleLeft : WAIT_MAX);
            if (!deliveries.isEmpty()) {
                printAndSettle(consumer, deliveries);
                lastRecordNanos = terminal.clock().nanoTime();
            } else if (idleLeft(lastRecordNanos).isZero()) {
                return;
            } else {
                terminal.requireReader();
            }
            tellTrouble(consumer.trouble());
        }
    }

    private Duration idleLeft(long lastRecordNanos) {
        if (options.timeoutMillis == null) {
            return WAIT_MAX;
        }
        Duration left =
                Duration.ofMillis(options.timeoutMillis)
                        .minusNanos(terminal.clock().nanoTime() - lastRecordNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** If a record cannot be printed, closing the consumer releases it and those after it. */
    private void printAndSettle(KqShareConsumer consumer, List<Delivery> deliveries) {
        for (Delivery delivery : deliveries) {
            writer.setDeliveryCount(delivery.deliveryCount());
            writer.write(terminal, delivery.record());
            terminal.flush();
            var _ = delivery.acknowledge(outcome);
            count++;
        }
        try {
            consumer.commit();
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.INVALID_RECORD_STATE && !e.code().isRetriable()) {
                throw CommandFailure.from(e).withDetail("printed records may be delivered again");
            }
            session.warn("Printed records may be delivered again: " + e.getMessage());
        }
    }

    /** Once, and not at once: a leader that moves is not worth a warning. */
    private void tellTrouble(Optional<RejectedException> trouble) {
        long nowNanos = terminal.clock().nanoTime();
        if (trouble.isEmpty()) {
            untroubledNanos = nowNanos;
            troubleTold = false;
        } else if (!troubleTold && nowNanos - untroubledNanos >= TROUBLE_AFTER.toNanos()) {
            troubleTold = true;
            session.warn("Cannot receive records, retrying: " + trouble.get().getMessage());
        }
    }

    private void onInterrupt(KqShareConsumer consumer) {
        stopping = true;
        consumer.wakeup();
        terminal.interrupts().awaitCommandEnd();
    }
}
