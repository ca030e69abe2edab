package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The active controller, when it runs on another node. Each call is a single attempt; {@link
 * ActiveController} retries. The controller does not authorize again. Futures fail only with {@link
 * io.kq.protocol.RejectedException}. Any thread; never blocks.
 */
public interface RemoteController {

    /**
     * One attempt to reach the controller.
     *
     * @param origin the client request, whose trace headers are passed on
     */
    record Attempt(int controllerId, Duration timeout, RequestContext origin) {}

    <R> CompletableFuture<R> send(Attempt attempt, ControllerRequest<R> request);
}
