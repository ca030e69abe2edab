package io.kq.broker.console.rpc;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.rpc.InProcessTls;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.access.Authentication;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.RejectionCodec;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/** This node's public services, called for whoever asked by HTTP. Blocking. */
final class OwnNode {

    static final String CLIENT_ID = "kq-console";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Channel channel;
    private final Reservation memory;

    /**
     * Calls in the name of one request.
     *
     * @param asker passed on as he came: who that is, and what he may, is the services' to say
     */
    OwnNode(Channel services, Asker asker, Reservation memory) {
        this.memory = memory;
        Metadata headers = new Metadata();
        headers.put(CallHeaders.CLIENT_ID, CLIENT_ID);
        headers.put(CallHeaders.FORWARDED_FOR, asker.host());
        asker.authorization().ifPresent(said -> headers.put(CallHeaders.AUTHORIZATION, said));
        asker.verified().ifPresent(identity -> Authentication.attach(headers, identity));
        asker.certificate().ifPresent(session -> InProcessTls.attach(headers, session));
        this.channel =
                ClientInterceptors.intercept(
                        services, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** The request's memory, which is held until its response has been printed. */
    Reservation memory() {
        return memory;
    }

    /**
     * One call.
     *
     * @throws io.kq.protocol.RejectedException as the service refuses
     */
    <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
        try {
            return UnaryCall.ask(channel, method, request, TIMEOUT).join();
        } catch (CompletionException e) {
            throw RejectionCodec.fromThrowable(e);
        }
    }
}
