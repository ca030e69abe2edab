package io.kq.broker.kafka.log;

import io.kq.broker.capacity.StoreBudget;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The fetch session of one connection (KIP-227), in which a request names only the partitions whose
 * position changed, and a response only those with news. It ends with the connection (ADR 62). For
 * the connection's event loop.
 */
final class FetchSession implements AutoCloseable {

    private static final int NO_SESSION = 0;
    private static final int FIRST_EPOCH = 0;
    private static final int FINAL_EPOCH = -1;
    private static final AtomicInteger LAST_ID = new AtomicInteger();

    /**
     * How to serve one request.
     *
     * @param error if not NONE, the whole response, after which the client sends a full request
     * @param sessionId for the response; 0: the client has no session afterwards
     * @param incremental whether the response omits partitions without news
     */
    record Plan(Errors error, int sessionId, FetchSet partitions, boolean incremental) {}

    private final StoreBudget budget;

    /** Null: there is no session. */
    private @Nullable FetchSet partitions;

    private int id = NO_SESSION;
    private int expectedEpoch;
    private int chargedCount;

    FetchSession(StoreBudget budget) {
        this.budget = budget;
    }

    /** Applies the request to the session. */
    Plan plan(FetchRequestData request, short version) {
        int epoch = request.sessionEpoch();
        if (epoch == FIRST_EPOCH || epoch == FINAL_EPOCH) {
            return full(request, version);
        }
        FetchSet cached = partitions;
        if (cached == null || request.sessionId() != id) {
            return failed(Errors.FETCH_SESSION_ID_NOT_FOUND, version);
        }
        if (epoch != expectedEpoch) {
            return failed(Errors.INVALID_FETCH_SESSION_EPOCH, version);
        }
        if (!cached.suits(version)) {
            return failed(Errors.FETCH_SESSION_TOPIC_ID_ERROR, version);
        }
        cached.update(request);
        expectedEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        if (!keep(cached)) {
            close();
        }
        return new Plan(Errors.NONE, id, cached, true);
    }

    private Plan full(FetchRequestData request, short version) {
        boolean wantsSession = request.sessionEpoch() == FIRST_EPOCH;
        if (wantsSession || request.sessionId() == id) {
            close();
        }
        FetchSet wanted = new FetchSet(version);
        wanted.update(request);
        if (!wantsSession || !keep(wanted)) {
            return new Plan(Errors.NONE, NO_SESSION, wanted, false);
        }
        partitions = wanted;
        id = LAST_ID.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
        expectedEpoch = 1;
        return new Plan(Errors.NONE, id, wanted, false);
    }

    private boolean keep(FetchSet set) {
        if (!set.isCacheable() || !budget.tryAdd(set.size() - chargedCount)) {
            return false;
        }
        chargedCount = set.size();
        return true;
    }

    private static Plan failed(Errors error, short version) {
        return new Plan(error, NO_SESSION, new FetchSet(version), false);
    }

    /** Ends the session, if there is one. */
    @Override
    public void close() {
        budget.add(-chargedCount);
        chargedCount = 0;
        partitions = null;
        id = NO_SESSION;
    }
}
