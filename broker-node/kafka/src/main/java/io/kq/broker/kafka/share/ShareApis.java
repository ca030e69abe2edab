package io.kq.broker.kafka.share;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.request.share.ShareRequests;
import java.util.List;

/** The handlers of this package. */
public final class ShareApis {

    private ShareApis() {}

    /** One handler for each API. */
    public static List<ApiHandler<?>> handlers(ShareRequests shares) {
        return List.of(new ShareFetchHandler(shares), new ShareAcknowledgeHandler(shares));
    }
}
