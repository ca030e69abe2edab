package io.kq.broker.rpc.admin;

import io.kq.broker.request.admin.MetadataChanges;
import io.kq.broker.rpc.Uuids;
import java.util.UUID;

/** The request ids of mutating calls. */
public final class RequestIds {

    private RequestIds() {}

    /**
     * The id that the caller gave, or a new one if it gave none.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT
     */
    public static UUID parse(String text, MetadataChanges changes) {
        return text.isEmpty() ? changes.newRequestId() : Uuids.parse("request_id", text);
    }
}
