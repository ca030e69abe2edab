package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.admin.ScriptedNode;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.runtime.heap.MemoryPlan;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The admin handlers of a {@link ScriptedNode}, behind ACLs. */
final class ScriptedApis {

    final ScriptedNode node = new ScriptedNode();
    final TestPolicy policy = new TestPolicy(node.clock());

    ControllerFailover failover = dependsOn -> CompletableFuture.completedFuture(null);

    private final List<ApiHandler<?>> handlers =
            AdminApis.handlers(
                    0,
                    node,
                    node.admin,
                    dependsOn -> failover.settled(dependsOn),
                    MemoryPlan.PROCESS);

    List<ApiHandler<?>> handlers() {
        return handlers;
    }

    HandlerDriver driver(String user, ApiMessage request) {
        ApiHandler<?> handler =
                handlers.stream()
                        .filter(one -> one.api().key().id == request.apiKey())
                        .findFirst()
                        .orElseThrow();
        return new HandlerDriver(handler, policy.context(user));
    }

    /** Calls the highest version. */
    <R extends ApiMessage> R call(String user, ApiMessage request, Class<R> responseType) {
        HandlerDriver driver = driver(user, request);
        return driver.call(request, Collections.max(driver.versions()), responseType);
    }

    /** Calls the highest version as a super user. */
    <R extends ApiMessage> R call(ApiMessage request, Class<R> responseType) {
        return call(TestPolicy.ROOT, request, responseType);
    }
}
