/** Transaction coordinators over gRPC: the calls between nodes. */
@NullMarked
package io.kq.broker.rpc.transaction;

import org.jspecify.annotations.NullMarked;
