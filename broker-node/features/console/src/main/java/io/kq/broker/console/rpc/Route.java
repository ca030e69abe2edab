package io.kq.broker.console.rpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One kind of request.
 *
 * @param pattern parts of the path, {@code *} for any
 */
record Route(String method, List<String> pattern, Handler handler) {

    private static final String ANY = "*";

    /** Turns a request into calls and their answers into one. */
    @FunctionalInterface
    interface Handler {
        /** Throws RejectedException, which becomes the answer. */
        Reply answer(ApiCall call, OwnNode node);
    }

    /**
     * A message that is the answer.
     *
     * @param onwards as in {@link ApiAnswer}
     */
    record Reply(Message message, Map<String, String> onwards) {
        Reply(Message message) {
            this(message, Map.of());
        }
    }

    static Route get(String pattern, Handler handler) {
        return new Route("GET", List.of(pattern.split("/")), handler);
    }

    static Route post(String pattern, Handler handler) {
        return new Route("POST", List.of(pattern.split("/")), handler);
    }

    /** A GET whose response is that of one gRPC method. */
    static <Q, A extends Message> Route get(
            String pattern, MethodDescriptor<Q, A> method, Function<ApiCall, Q> request) {
        return get(pattern, (call, node) -> new Reply(node.ask(method, request.apply(call))));
    }

    /** A POST whose body is the request of one gRPC method. */
    static <Q extends Message, A extends Message> Route post(
            String pattern, MethodDescriptor<Q, A> method, Q empty) {
        return post(
                pattern,
                (call, node) -> new Reply(node.ask(method, Json.read(call.body(), empty))));
    }

    boolean isAt(List<String> path) {
        if (path.size() != pattern.size()) {
            return false;
        }
        for (int i = 0; i < path.size(); i++) {
            if (!pattern.get(i).equals(ANY) && !pattern.get(i).equals(path.get(i))) {
                return false;
            }
        }
        return true;
    }
}
