package io.kq.broker.console.rpc;

import io.grpc.Channel;
import io.grpc.Status;
import io.kq.broker.console.rpc.Route.Reply;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers requests for {@code /api/v1/}. Blocking, any thread. */
public final class JsonApi {

    private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(5);

    private final Channel services;
    private final HeapBudget parsing;
    private final ConsoleSettings settings;
    private final List<Route> routes = new ArrayList<>();

    /**
     * Asks a node.
     *
     * @param services its public ones, as clients see them
     */
    public JsonApi(
            Channel services,
            HistoryReader history,
            TopicVisibility visibility,
            HeapBudget parsing,
            ConsoleSettings settings,
            Clock clock) {
        this.services = services;
        this.parsing = parsing;
        this.settings = settings;
        routes.add(
                Route.get("console", (call, node) -> new Reply(settings.describe(call.asker()))));
        routes.addAll(ClusterRoutes.all());
        routes.addAll(TopicRoutes.all());
        routes.addAll(new RecordRoutes(clock).all());
        routes.addAll(GroupRoutes.all());
        routes.addAll(LagRoutes.all());
        routes.addAll(ShareRoutes.all());
        routes.addAll(SchemaRoutes.all());
        routes.addAll(SecurityRoutes.all());
        routes.addAll(TransactionRoutes.all());
        routes.addAll(new HistoryRoutes(history, visibility).all());
    }

    public ConsoleSettings settings() {
        return settings;
    }

    /** Always an answer: refusals are some too. */
    public ApiAnswer answer(ApiCall call) {
        try {
            return routed(call);
        } catch (RejectedException refusal) {
            return refused(refusal);
        } catch (RuntimeException bug) {
            Bugs.report("Failed to serve a console request path=" + call.path(), bug);
            return refused(
                    500,
                    new RejectedException(ErrorCode.INTERNAL, "a bug in kq; see the node's log"));
        }
    }

    /** The cheapest request that the services reject if the caller's credentials are invalid. */
    public ApiAnswer authenticate(Asker asker) {
        return answer(ApiCall.of("GET", ApiCall.PREFIX + "cluster", asker, ""));
    }

    private ApiAnswer routed(ApiCall call) {
        List<Route> there = routes.stream().filter(route -> route.isAt(call.path())).toList();
        if (there.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.NOT_FOUND, "not found: /api/v1/" + String.join("/", call.path()));
        }
        Optional<Route> found =
                there.stream().filter(route -> route.method().equals(call.method())).findFirst();
        if (found.isEmpty()) {
            String method = there.get(0).method();
            return refused(
                    405,
                    new RejectedException(ErrorCode.UNSUPPORTED, "only " + method + " is allowed"));
        }
        if (settings.readOnly() && !call.method().equals("GET")) {
            return refused(
                    403,
                    new RejectedException(
                            ErrorCode.FAILED_PRECONDITION,
                            "this console is read-only: the node was started with"
                                    + " console.readonly=true"));
        }
        try (Reservation memory = parsing.open("The request", MEMORY_TIMEOUT)) {
            OwnNode node = new OwnNode(services, call.asker(), memory);
            if (call.method().equals("POST")) {
                BodyAdmission.admit(call, node, memory);
            }
            Reply reply = found.get().handler().answer(call, node);
            return new ApiAnswer(200, Json.print(reply.message()), reply.onwards());
        }
    }

    /** A refusal as an answer. */
    public static ApiAnswer refused(RejectedException refusal) {
        return refused(status(refusal), refusal);
    }

    /** The same with a status that says more. */
    public static ApiAnswer refused(int status, RejectedException refusal) {
        return new ApiAnswer(
                status,
                "{\"error\":" + Json.print(RejectionCodec.toProto(refusal)) + "}",
                Map.of());
    }

    private static int status(RejectedException refusal) {
        return switch (Status.Code.valueOf(refusal.code().status().name())) {
            case OK -> 200;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, FAILED_PRECONDITION, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE, CANCELLED -> 503;
            case DEADLINE_EXCEEDED -> 504;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
        };
    }
}
