package io.kq.client.batch;

import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.record.DirectBuilders;

/** Port: opens produce streams; made by the rpc room. On the client's loop. */
public interface ProduceLinks {

    /** Opens a stream; the listener hears of it later, never within this call. */
    ProduceLink open(NodeAddress node, ProduceLink.Listener listener);

    /** Builders whose batches these streams send without a copy. Any thread. */
    DirectBuilders builders();
}
