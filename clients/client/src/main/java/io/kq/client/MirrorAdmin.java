package io.kq.client;

import io.kq.client.admin.Mirrors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** The part of {@link KqAdmin} that copies other clusters. */
public interface MirrorAdmin {

    /** Needs nodes of version 0.4.0 with {@code mirror.config.dir}. */
    default Mirrors mirrors() {
        throw new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no mirrors.");
    }
}
