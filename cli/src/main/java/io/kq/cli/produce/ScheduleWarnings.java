package io.kq.cli.produce;

import io.kq.cli.shell.Quantity;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordHeader;
import io.kq.client.admin.SchedulingLimits;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Warns before a record with a delivery time is sent to a topic that may not keep it until then.
 * Each warning appears once.
 */
final class ScheduleWarnings implements RecordFormat {

    private final RecordFormat format;
    private final Function<String, SchedulingLimits> lookup;
    private final Consumer<String> warn;
    private final Clock clock;
    private boolean asked;

    /** Null if they are not known, or once a delay has exceeded them. */
    private @Nullable SchedulingLimits limits;

    /** {@code lookup} is called for the first scheduled record, with its topic. */
    ScheduleWarnings(
            RecordFormat format,
            Function<String, SchedulingLimits> lookup,
            Consumer<String> warn,
            Clock clock) {
        this.format = format;
        this.lookup = lookup;
        this.warn = warn;
        this.clock = clock;
    }

    @Override
    public boolean skips(byte[] line) {
        return format.skips(line);
    }

    @Override
    public ProducerRecord parse(byte[] line) throws UnreadableLineException {
        ProducerRecord record = format.parse(line);
        long dueMillis = 0;
        for (RecordHeader header : record.headers()) {
            if (header.key().equals(DeliveryTime.HEADER)) {
                dueMillis = DeliveryTime.parse(header.value());
            }
        }
        if (dueMillis > 0 && dueMillis > clock.epochMillis()) {
            if (!asked) {
                asked = true;
                checkTopic(record.topic());
            }
            long sentMillis =
                    record.timestampMillis() < 0 ? clock.epochMillis() : record.timestampMillis();
            checkDelay(record.topic(), Duration.ofMillis(dueMillis - sentMillis));
        }
        return record;
    }

    private void checkTopic(String topic) {
        SchedulingLimits found;
        try {
            found = lookup.apply(topic);
        } catch (RejectedException e) {
            warn.accept(
                    "Could not check whether topic '"
                            + topic
                            + "' keeps these jobs until their time: "
                            + e.getMessage());
            return;
        }
        limits = found;
        if (!found.hasGroup()) {
            warn.accept(
                    "No share group with share.delivery.delay.ms reads topic '"
                            + topic
                            + "' yet. The jobs wait for one. In a cluster created before 0.6.0, it"
                            + " needs share.auto.offset.reset=earliest.");
        }
        if (found.sizeLimited() && !found.deadLetters()) {
            warn.accept(
                    "Topic '"
                            + topic
                            + "' has retention.bytes, which can delete these jobs before their"
                            + " time, without a dead letter.");
        }
    }

    private void checkDelay(String topic, Duration delay) {
        SchedulingLimits known = limits;
        if (known == null || delay.compareTo(known.delayMax().orElse(delay)) <= 0) {
            return;
        }
        limits = null;
        warn.accept(
                "Retention or compaction of topic '"
                        + topic
                        + "' may remove a job after "
                        + Quantity.age(known.delayMax().orElseThrow())
                        + ", so one with this delay "
                        + (known.deadLetters() ? "becomes a dead letter. " : "may never run. ")
                        + (known.hasGroup()
                                ? "Raise retention.ms, or the node setting"
                                        + " group.share.retention.hold.ms."
                                : "Start the group's first worker before then."));
    }
}
