package io.kq.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.console.rpc.ApiAnswer;
import io.kq.broker.console.rpc.ApiCall;
import io.kq.broker.console.rpc.Asker;
import io.kq.broker.console.rpc.JsonApi;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Answers the same calls again and again, as server-sent events, and sends what changed. Nothing is
 * kept for a reader but what he was sent last: one who is slow sees fewer changes, not later ones.
 */
final class LiveAnswers {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A part of the time at most goes into one reader's answers, however long they take. */
    private static final int PAUSE_FACTOR = 10;

    /**
     * Sent in every round, because only a write shows that a reader has left. Otherwise one user
     * who clicks through the pages would hold all of a node's live views.
     */
    private static final byte[] SIGN_OF_LIFE = ":\n\n".getBytes(UTF_8);

    private static final int UNAUTHENTICATED = 401;

    private final JsonApi api;
    private final Clock clock;
    private final CountDownLatch closed = new CountDownLatch(1);

    LiveAnswers(JsonApi api, Clock clock) {
        this.api = api;
        this.clock = clock;
    }

    /** Ends all of them. */
    void close() {
        closed.countDown();
    }

    /**
     * Goes on until the reader leaves or the console is closed. Blocking. A node has few live
     * views, so a reader who is not authenticated gets one round of answers and no more.
     *
     * @param admitted whether the reader's session and certificate are still valid
     * @throws IOException the reader is gone
     */
    void send(List<ApiCall> calls, HttpCall out, BooleanSupplier admitted)
            throws IOException, InterruptedException {
        List<ApiCall> next = new ArrayList<>(calls);
        // Digests, since the answers of all readers together could take much of the heap.
        UUID[] sent = new UUID[calls.size()];
        Duration pause = Duration.ZERO;
        boolean checked = false;
        while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS) && admitted.getAsBoolean()) {
            long begun = clock.nanoTime();
            boolean unauthenticated = false;
            for (int i = 0; i < next.size(); i++) {
                ApiAnswer answer = api.answer(next.get(i));
                unauthenticated |= answer.status() == UNAUTHENTICATED;
                byte[] event = event(i, answer);
                UUID digest = UUID.nameUUIDFromBytes(event);
                if (!digest.equals(sent[i])) {
                    out.write(event);
                    sent[i] = digest;
                }
                next.set(i, next.get(i).with(answer.onwards()));
            }
            if (unauthenticated || (!checked && !isAuthenticated(calls.get(0).asker()))) {
                return;
            }
            checked = true;
            Duration took = Duration.ofNanos(clock.nanoTime() - begun).multipliedBy(PAUSE_FACTOR);
            out.write(SIGN_OF_LIFE);
            pause = took.compareTo(PAUSE) > 0 ? took : PAUSE;
        }
    }

    /** Some calls, such as those for unknown paths, are answered without asking a service. */
    private boolean isAuthenticated(Asker asker) {
        return api.authenticate(asker).status() != UNAUTHENTICATED;
    }

    /** JSON has no line ends outside of its texts, and there they are escaped. */
    private static byte[] event(int index, ApiAnswer answer) {
        String event =
                "data: {\"call\":"
                        + index
                        + ",\"status\":"
                        + answer.status()
                        + ",\"body\":"
                        + answer.json()
                        + "}\n\n";
        return event.getBytes(UTF_8);
    }
}
