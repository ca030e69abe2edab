package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Batching;
import java.util.Map;

/** The figures of {@link LatencyLoad}, while its leader sends another topic to a new replica. */
public record MoveLoad() implements Load {

    /** The default of kq's {@code balancer.rate}. */
    private static final long BYTES_PER_SECOND = 64 << 20;

    /** For the start of the clients, and for the first bytes, which a throttle lets through. */
    private static final int SPARE_SECONDS = 10;

    private static final int VALUE_BYTES = 64 << 10;

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        long bytes = BYTES_PER_SECOND * (round.length().toSeconds() + SPARE_SECONDS);
        String moved = round.topics().createOnFirstNode();
        Backlog.write(
                round, moved, Payloads.random(VALUE_BYTES), Batching.LARGE, 1, bytes / VALUE_BYTES);
        round.topics().startMove(moved, BYTES_PER_SECOND);
        Map<String, Double> figures = new LatencyLoad(false).run(round);
        if (!round.topics().isMoving(moved)) {
            throw new IllegalStateException("The move ended before the measurement did.");
        }
        return figures;
    }
}
