package io.kq.broker.console.rpc;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.v1.GetTrafficRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TrafficServiceGrpc;
import java.util.List;

/**
 * Decides whether a request's body may be parsed. The services authorize a request only once it is
 * a message, and Protobuf's parser first builds a tree of the whole body.
 */
final class BodyAdmission {

    /** A shorter body costs less to parse than the call that would check its sender. */
    private static final int UNCHECKED_LENGTH = 16 << 10;

    /** The parser's buffer, the strings of the tree and the message's copies. */
    private static final int BYTES_PER_CHARACTER = 8;

    /** A node of the tree, and the message or field that it becomes. */
    private static final int BYTES_PER_ELEMENT = 300;

    private BodyAdmission() {}

    /**
     * Reserves the memory to parse the body, if the caller may see what the path names.
     *
     * @throws RejectedException UNAUTHENTICATED, PERMISSION_DENIED, OVERLOADED, INVALID_ARGUMENT
     */
    static void admit(ApiCall call, OwnNode node, Reservation memory) {
        if (call.body().length() > UNCHECKED_LENGTH) {
            requireVisible(call, node);
        }
        try {
            memory.add(heapBytesToParse(call.body()));
        } catch (RejectedException rejection) {
            // The fault is the body's, as if the parser had given up on it.
            throw rejection.code() == ErrorCode.LIMIT_EXCEEDED
                    ? ApiCall.invalid("the body cannot be read: " + rejection.getMessage())
                    : rejection;
        }
    }

    static long heapBytesToParse(String json) {
        return (long) BYTES_PER_CHARACTER * json.length() + BYTES_PER_ELEMENT * elements(json);
    }

    /**
     * An upper bound: one of these characters precedes each element. Those in strings count too,
     * since the parser is lenient about quotes and comments.
     */
    private static long elements(String json) {
        return json.chars().filter(c -> "{[,;".indexOf(c) >= 0).count();
    }

    private static void requireVisible(ApiCall call, OwnNode node) {
        List<String> path = call.path();
        try {
            if (path.equals(List.of("topics")) || path.get(0).equals("subjects")) {
                // The name is in the body, so this can only authenticate.
                node.ask(
                        TopicServiceGrpc.getListTopicsMethod(),
                        ListTopicsRequest.newBuilder()
                                .setPageSize(1)
                                .setExcludePartitions(true)
                                .build());
            } else if (path.get(0).equals("topics")) {
                TopicRoutes.topic(call, node);
            } else if (path.get(0).equals("groups")) {
                GroupRoutes.group(call, node);
            } else {
                node.ask(
                        TrafficServiceGrpc.getGetTrafficMethod(),
                        GetTrafficRequest.newBuilder().setThisNodeOnly(true).build());
            }
        } catch (RejectedException rejection) {
            // A commit may create its group.
            if (rejection.code() != ErrorCode.GROUP_NOT_FOUND) {
                throw rejection;
            }
        }
    }
}
