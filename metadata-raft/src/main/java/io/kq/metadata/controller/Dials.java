package io.kq.metadata.controller;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Waits a short time for a dial of a broker's node port. Loop thread only. */
final class Dials {

    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private Dials() {}

    /**
     * Runs {@code then} once on the loop, with SILENT if the dial fails or is slow. The dial goes
     * on.
     */
    static void await(CompletableFuture<Answer> dial, EventLoop loop, Consumer<Answer> then) {
        CompletableFuture<Answer> answered =
                dial.exceptionally(Bugs.orElse("Failed to dial a broker", Answer.SILENT));
        EventLoop.Cancellable timer =
                loop.schedule(WAIT_MAX, () -> answered.complete(Answer.SILENT));
        var unused =
                answered.thenAccept(
                        answer -> {
                            timer.cancel();
                            loop.submit(() -> then.accept(answer));
                        });
    }
}
