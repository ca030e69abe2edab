package io.kq.client;

import io.kq.client.admin.Mirrors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** The part of {@link KqAdmin} that mirrors other clusters. */
public interface MirrorAdmin {

    /**
     * Returns the mirror operations. They need nodes of version 0.4.0 with {@code
     * mirror.config.dir}.
     */
    default Mirrors mirrors() {
        throw new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no mirrors.");
    }
}
