package io.kq.broker.request;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request that changes the cluster, as the audit log describes it.
 *
 * @param detail what was requested, never a record or a secret; called only if it is logged
 * @param validateOnly such a request changes nothing and is not logged
 */
public record Change(
        Operation operation,
        List<Resource> resources,
        Supplier<String> detail,
        boolean validateOnly) {

    /** The result of a change that succeeded. */
    public static final String OK = "OK";

    /** A change that its resources describe completely. */
    public static Change of(Operation operation, List<Resource> resources) {
        return new Change(operation, resources, () -> "", false);
    }

    /** The audit log's result for a failure, or {@link #OK} for null. */
    public static String result(@Nullable Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause == null) {
            return OK;
        }
        return cause instanceof RejectedException rejected
                ? rejected.code().name()
                : ErrorCode.INTERNAL.name();
    }

    /** One result if all items have the same, otherwise one for each item. */
    public static String result(List<String> itemResults) {
        if (itemResults.isEmpty()) {
            return OK;
        }
        return itemResults.stream().distinct().count() == 1
                ? itemResults.get(0)
                : String.join(",", itemResults);
    }
}
