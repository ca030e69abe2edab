package io.kq.protocol.rpc.share;

import io.grpc.MethodDescriptor;

/** The public services of some node. */
public interface BlockingCalls {

    /** Makes one unary call. Throws {@link io.kq.protocol.RejectedException}. */
    <Q, A> A ask(MethodDescriptor<Q, A> method, Q request);
}
