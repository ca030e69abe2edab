package io.kq.benchmark.compare.load;

import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.AcknowledgementCommitCallback;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What the members of a share group have received and accepted in one partition. Any thread. */
final class Deliveries {
    /** The offsets whose acknowledgement the broker has confirmed. */
    private final BitSet accepted = new BitSet();

    private long acceptedCount;
    private long nextOffset;

    /** Records that were delivered after their confirmed accept, or confirmed to two members. */
    private long duplicateCount;

    /** Confirmations that a member's client has reported more than once. */
    private long repeatedCount;

    /** Notes the records of a poll, and returns whether one is newer than all before it. */
    synchronized boolean polled(Iterable<ConsumerRecord<byte[], byte[]>> records) {
        long before = nextOffset;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (accepted.get(Math.toIntExact(record.offset()))) {
                duplicateCount++;
            }
            nextOffset = Math.max(nextOffset, record.offset() + 1);
        }
        return nextOffset > before;
    }

    /** The callback for one member, which hands failed acknowledgements to {@code failures}. */
    AcknowledgementCommitCallback newMember(Consumer<Exception> failures) {
        BitSet own = new BitSet();
        return (offsets, failure) -> {
            if (failure == null) {
                offsets.values().forEach(ofPartition -> confirmed(ofPartition, own));
            } else {
                failures.accept(failure);
            }
        };
    }

    private synchronized void confirmed(Set<Long> offsets, BitSet ofMember) {
        for (long offset : offsets) {
            int index = Math.toIntExact(offset);
            if (ofMember.get(index)) {
                repeatedCount++;
            } else if (accepted.get(index)) {
                duplicateCount++;
            } else {
                acceptedCount++;
            }
            ofMember.set(index);
            accepted.set(index);
        }
    }

    /** Distinct records whose accept is confirmed. */
    synchronized long acceptedCount() {
        return acceptedCount;
    }

    /** The offset after the newest delivered record. */
    synchronized long nextOffset() {
        return nextOffset;
    }

    /**
     * The figures {@code duplicates} and {@code repeated}.
     *
     * @param strict whether a duplicate fails the round
     */
    synchronized Map<String, Double> verified(boolean strict) {
        if (strict) {
            Checks.equal("number of records delivered after their accept", 0, duplicateCount);
        }
        return Map.of("duplicates", (double) duplicateCount, "repeated", (double) repeatedCount);
    }
}
