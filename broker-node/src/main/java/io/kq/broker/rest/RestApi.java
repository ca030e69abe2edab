package io.kq.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.RegistryError;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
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
    private static final int WAITING_MAX = 1_000;

    /**
     * Larger responses keep their thread until the client has read them, which limits their number.
     */
    private static final int QUEUED_BYTES_MAX = 64 << 10;

    private final RestGate gate;
    private final Supplier<SchemaOperations> registry;
    private final ExecutorService threads = Threads.refusing("kq-rest", THREADS, WAITING_MAX);

    /** Guarded by this. Empty until the first call. */
    private List<RestRoute> routes = List.of();

    public RestApi(RestGate gate, Supplier<SchemaOperations> registry) {
        this.gate = gate;
        this.registry = registry;
    }

    @Override
    public void accept(HttpCall call) {
        onThread(call, () -> serve(call));
    }

    private void onThread(HttpCall call, Runnable work) {
        try {
            threads.execute(work);
        } catch (RejectedExecutionException full) {
            fail(
                    call,
                    MediaTypes.DEFAULT,
                    new RejectedException(ErrorCode.OVERLOADED, "Too many concurrent requests."));
        }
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
        CompletableFuture<String> body;
        try {
            type = MediaTypes.choose(headers.get("accept"));
            body = dispatch(call, headers);
        } catch (RuntimeException failure) {
            fail(call, MediaTypes.DEFAULT, failure);
            return;
        }
        var unused =
                body.whenComplete(
                        (text, failure) -> {
                            if (failure == null) {
                                send(call, type, text.getBytes(UTF_8));
                            } else {
                                fail(call, type, failure);
                            }
                        });
    }

    private CompletableFuture<String> dispatch(HttpCall call, Map<String, String> headers) {
        List<String> path = RestRequest.split(call.path());
        String method = call.method().equals("HEAD") ? "GET" : call.method();
        List<RestRoute> there = routes().stream().filter(route -> route.matches(path)).toList();
        RestRoute route =
                there.stream()
                        .filter(one -> one.method().equals(method))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        there.isEmpty()
                                                ? HttpError.notFound()
                                                : new HttpError(
                                                        405, "HTTP 405 Method Not Allowed"));
        RequestContext context = gate.admit(call, headers, route);
        if (method.equals("POST") || method.equals("PUT")) {
            MediaTypes.requireJson(headers.get("content-type"));
        }
        return route.handler().apply(new RestRequest(context, path, call.query(), call.body()));
    }

    private void send(HttpCall call, String type, byte[] body) {
        if (body.length <= QUEUED_BYTES_MAX) {
            call.answer(200, headers(type), body);
            return;
        }
        onThread(
                call,
                () -> {
                    try (call) {
                        call.deliver(200, headers(type), body);
                    } catch (IOException gone) {
                        // The client has left, or does not read.
                    }
                });
    }

    private void fail(HttpCall call, String type, Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        int code =
                cause instanceof HttpError error
                        ? error.status()
                        : cause instanceof RejectedException rejection ? code(rejection) : 500;
        if (code == 500) {
            LOG.error("Schema registry request failed path={}", call.path(), cause);
        }
        JsonObject json = new JsonObject();
        json.addProperty("error_code", code);
        json.addProperty(
                "message", code == 500 ? "A bug in kq; see the node's log." : cause.getMessage());
        int status = code > 999 ? code / 100 : code;
        Map<String, String> headers = headers(type);
        if (status == 401) {
            headers.put("WWW-Authenticate", gate.challenge());
        }
        call.answer(status, headers, json.toString().getBytes(UTF_8));
    }

    /** Confluent's {@code error_code}. Its clients retry 429 and the 500s. */
    private static int code(RejectedException rejection) {
        if (!rejection.definite()) {
            return 50002;
        }
        return RegistryError.of(rejection)
                .map(RegistryError::number)
                .orElseGet(
                        () ->
                                switch (rejection.code().status()) {
                                    case UNAUTHENTICATED -> 40101;
                                    case PERMISSION_DENIED -> 40301;
                                    case RESOURCE_EXHAUSTED ->
                                            rejection.code() == ErrorCode.DISK_FULL ? 50001 : 42901;
                                    case DEADLINE_EXCEEDED -> 50002;
                                    case UNAVAILABLE ->
                                            rejection.code() == ErrorCode.STORAGE_FAULT
                                                    ? 50001
                                                    : 50003;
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

    private static Map<String, String> headers(String type) {
        return new HashMap<>(
                Map.of(
                        "Content-Type",
                        type,
                        "Cache-Control",
                        "no-store",
                        "X-Content-Type-Options",
                        "nosniff"));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
