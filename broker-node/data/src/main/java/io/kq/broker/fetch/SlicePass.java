package io.kq.broker.fetch;

import io.kq.broker.partition.ReadReplica;
import java.util.List;
import java.util.Optional;

/**
 * Reads all partitions of a Kafka fetch, once for each attempt of its {@link PartitionPoll}, and
 * returns log slices in the order of the requests. The poll waits until there are enough bytes or
 * an error. Data in the page cache and finished read-aheads are served on the poll's loop, because
 * a hand-off to another thread takes far longer than such a read.
 */
record SlicePass(List<SliceRequest> requests, PollLimits limits, ReadAhead ahead)
        implements PartitionPoll.Pass<List<SliceRead>> {

    @Override
    public List<ReadReplica> replicas() {
        return requests.stream().map(SliceRequest::replica).toList();
    }

    @Override
    public boolean hasRecordsOrError() {
        return requests.stream().anyMatch(SliceRequest::hasRecordsOrError);
    }

    @Override
    public boolean mayBlock(boolean waitExpired) {
        long roomBytes = limits.bytesMax();
        for (SliceRequest request : requests) {
            int bytesMax = request.bytesWithin(limits);
            if (ahead.mayBlock(request, bytesMax, roomBytes)) {
                return true;
            }
            roomBytes -= Math.max(0, bytesMax);
        }
        return false;
    }

    @Override
    public Optional<List<SliceRead>> read(boolean waitExpired, boolean inBackground) {
        return new SliceReader(requests, limits, ahead, inBackground).read(waitExpired);
    }

    @Override
    public void discard(List<SliceRead> reads) {
        reads.forEach(read -> read.slice().close());
    }
}
