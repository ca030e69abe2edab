package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Client;

/** Counts a consumer's records, and checks that each partition's offsets have no gap or repeat. */
public final class Progress implements Client.Visitor {

    private final long[] nextOffsets;
    private long count;

    public Progress(int partitions) {
        this.nextOffsets = new long[partitions];
    }

    @Override
    public void visit(int partition, long offset, byte[] value) {
        Checks.equal("offset", nextOffsets[partition]++, offset);
        count++;
    }

    void startAt(int partition, long offset) {
        nextOffsets[partition] = offset;
    }

    long count() {
        return count;
    }

    /** Polls until the count is at least {@code recordCount}. */
    public void readUntil(long recordCount, Client.Reader reader) throws InterruptedException {
        while (count < recordCount) {
            if (Thread.interrupted()) {
                throw new InterruptedException("Read " + count + " of " + recordCount + ".");
            }
            reader.poll(Round.POLL, this);
        }
    }
}
