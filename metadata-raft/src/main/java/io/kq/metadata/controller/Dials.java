package io.kq.metadata.controller;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Puts a short timeout on a probe of a broker's node port. Used only on the controller's event
 * loop.
 */
final class Dials {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private Dials() {}

    /**
     * Runs {@code callback} once on the event loop, with SILENT if the probe fails or times out. A
     * timeout does not cancel the probe.
     */
    static void await(CompletableFuture<Answer> dial, EventLoop loop, Consumer<Answer> callback) {
        CompletableFuture<Answer> answered =
                dial.exceptionally(Bugs.orElse("Failed to dial a broker", Answer.SILENT));
        EventLoop.Cancellable timer =
                loop.schedule(TIMEOUT, () -> answered.complete(Answer.SILENT));
        var _ =
                answered.thenAccept(answer -> {
                    timer.cancel();
                    loop.submit(() -> callback.accept(answer));
                });
    }
}
