package io.kq.broker.rest;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.broker.rpc.http.RequestTarget;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.RegistryError;
import io.kq.runtime.Bugs;
import io.kq.runtime.Threads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the registry on one HTTP port. It is called on the port's only thread, and hands the call
 * to its own, since checking a password and parsing a body take time.
 */
public final class RestApi implements Consumer<HttpCall>, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RestApi.class);

    private static final int THREADS = 8;

    private final RestGate gate;
    private final Supplier<SchemaOperations> registry;
    private final HeapBudget parsing;

    /** A permit for each call, until its response is written. */
    private final Semaphore calls;

    /** A call has at most one task here, so the queue is never full. */
    private final ExecutorService threads;

    /** The results of the calls in progress that a client may repeat elsewhere. */
    private final Map<HttpCall, CompletableFuture<?>> repeatable = new ConcurrentHashMap<>();

    private volatile boolean stopping;

    /** Guarded by this. Empty until the first call. */
    private List<RestRoute> routes = List.of();

    /** An API that has at most {@code callsMax} calls in progress. */
    public RestApi(
            RestGate gate, Supplier<SchemaOperations> registry, HeapBudget parsing, int callsMax) {
        this.gate = gate;
        this.registry = registry;
        this.parsing = parsing;
        this.calls = new Semaphore(callsMax);
        this.threads = Threads.refusing("kq-rest", THREADS, callsMax);
    }

    @Override
    public void accept(HttpCall call) {
        if (!calls.tryAcquire()) {
            fail(call, MediaTypes.DEFAULT, overloaded());
            return;
        }
        call.whenEnded(calls::release);
        try {
            threads.execute(() -> serve(call));
        } catch (RejectedExecutionException closed) {
            fail(call, MediaTypes.DEFAULT, overloaded());
        }
    }

    private static RejectedException overloaded() {
        return new RejectedException(
                ErrorCode.OVERLOADED,
                "Too many requests are in progress on this port. Try again, or raise"
                        + " max.connections.");
    }

    /** Answers 503 to the calls that would wait for a registry that has stopped. */
    public void failWaitingCalls() {
        stopping = true;
        HttpError error = new HttpError(503, "The node is stopping. Use another node.");
        repeatable.values().forEach(result -> result.completeExceptionally(error));
    }

    private synchronized List<RestRoute> routes() {
        if (routes.isEmpty()) {
            routes =
                    Stream.concat(
                                    new SchemaRoutes(registry.get()).all().stream(),
                                    new ConfigRoutes(registry.get()).all().stream())
                            .toList();
        }
        return routes;
    }

    private void serve(HttpCall call) {
        Map<String, String> headers = call.headers();
        String type;
        CompletableFuture<ResponseText> body;
        try {
            type = MediaTypes.choose(headers.get("accept"));
            body = dispatch(call, headers);
        } catch (RuntimeException failure) {
            fail(call, MediaTypes.DEFAULT, failure);
            return;
        }
        var _ =
                body.thenAcceptAsync(text -> RestResponse.send(call, type, text, threads), threads)
                        .whenComplete((sent, failure) -> {
                            if (failure != null) {
                                fail(call, type, failure);
                            }
                        });
    }

    private CompletableFuture<ResponseText> dispatch(HttpCall call, Map<String, String> headers) {
        RequestTarget target = RestRequest.target(call);
        String method = call.method().equals("HEAD") ? "GET" : call.method();
        List<RestRoute> there =
                routes().stream().filter(route -> route.matches(target.path())).toList();
        RestRoute route =
                there.stream()
                        .filter(one -> one.method().equals(method))
                        .findFirst()
                        .orElseThrow(() ->
                                there.isEmpty()
                                        ? HttpError.notFound()
                                        : new HttpError(405, "HTTP 405 Method Not Allowed"));
        RequestContext context = gate.admit(call, headers, route);
        if (method.equals("POST") || method.equals("PUT")) {
            MediaTypes.requireJson(headers.get("content-type"));
        }
        CompletableFuture<ResponseText> result =
                route.handler().apply(new RestRequest(context, call, target, parsing)).copy();
        if (route.isRepeatable()) {
            repeatable.put(call, result);
            call.whenEnded(() -> repeatable.remove(call));
            if (stopping) {
                failWaitingCalls();
            }
        }
        return result;
    }

    private void fail(HttpCall call, String type, Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof RejectedExecutionException) {
            // This is closed, after its port.
            call.abort();
            return;
        }
        int code =
                cause instanceof HttpError error
                        ? error.status()
                        : cause instanceof RejectedException rejection ? code(rejection) : 500;
        if (code == 500) {
            String what = "Failed to serve a schema registry request path=" + call.path();
            if (!Bugs.reportIfBug(what, cause)) {
                LOG.error(what, cause);
            }
        }
        Map<String, String> headers = RestResponse.headers(type);
        if (code == 40101) {
            headers.put("WWW-Authenticate", gate.challenge());
        }
        RestResponse.error(
                call,
                code,
                headers,
                code == 500
                        ? "A bug in kq; see the node's log."
                        : String.valueOf(cause.getMessage()));
    }

    /** Confluent's {@code error_code}. Its clients retry 429 and the 500s. */
    private static int code(RejectedException rejection) {
        if (!rejection.definite()) {
            return 50002;
        }
        return RegistryError.of(rejection)
                .map(RegistryError::number)
                .orElseGet(() ->
                        switch (rejection.code().status()) {
                            case UNAUTHENTICATED -> 40101;
                            case PERMISSION_DENIED -> 40301;
                            case RESOURCE_EXHAUSTED ->
                                    rejection.code() == ErrorCode.DISK_FULL ? 50001 : 42901;
                            case DEADLINE_EXCEEDED -> 50002;
                            case UNAVAILABLE ->
                                    rejection.code() == ErrorCode.STORAGE_FAULT ? 50001 : 50003;
                            case INTERNAL -> 500;
                            case INVALID_ARGUMENT,
                                    NOT_FOUND,
                                    ALREADY_EXISTS,
                                    FAILED_PRECONDITION,
                                    OUT_OF_RANGE,
                                    UNIMPLEMENTED ->
                                    RegistryError.OPERATION_NOT_PERMITTED.number();
                        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
